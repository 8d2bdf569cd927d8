import { type ReactNode, useId } from 'react';
import { useStore } from 'zustand';
import { formatNumber } from '../../../engine/contract/format.ts';
import { hasPrice, SECONDS_PER_HOUR } from '../../../engine/contract/processSteps.ts';
import { formatRate, formatStepTime } from '../../../engine/contract/processText.ts';
import { periodOfArrivals } from '../wording.ts';
import { DraftInput } from '../../../app/common/controls/DraftInput.tsx';
import { Select } from '../../../app/common/controls/Select.tsx';
import { showError } from '../../../app/common/store/errors.ts';
import { openStepStore } from '../../../app/views/environment/store/openStep.ts';
import { useController } from '../../../app/playground/context.ts';
import { currentSettings } from '../../../app/playground/store/state.ts';
import { reviseTable } from './store/editing.ts';
import { formatTypedPrice, parseAgentPrice } from './store/steps/prices.ts';
import { type Table, withWork, type Work, workOf } from './store/steps/table.ts';
import { parseBatch, parseStart, parseTaskRate } from './store/steps/typing.ts';
import { useRanges, useTable } from './useProcess.ts';

const options = [
  { value: 'endless', label: 'never runs out' },
  { value: 'arrivals', label: 'arrives at…' },
  { value: 'batch', label: 'a batch of…' },
] as const;

const waveOptions = [
  { value: 'free', label: 'when free' },
  { value: 'waves', label: 'in waves' },
] as const;

/** Where the tasks come from: they never run out, arrive at a rate, or are a batch. Then what applies to each agent. */
export function WorkField(): ReactNode {
  const controller = useController();
  const process = useTable();
  const rangeOf = useRanges();
  const id = useId();
  const work = workOf(process);
  const isStepOpen = useStore(openStepStore).index !== null;
  const period =
    process.periodSeconds ?? Math.round(SECONDS_PER_HOUR * periodOfArrivals(process.arrivalsPerHour).hours);
  const setWork = (values: Partial<Table>): Promise<void> =>
    reviseTable(controller, (latest) => ({ ...latest, ...values }));
  function choose(kind: Work): void {
    const { agents } = currentSettings(controller.state);
    reviseTable(controller, (latest) => withWork(latest, kind, agents)).catch(showError);
  }
  function setArrivals(typed: string): Promise<void> {
    const { perHour, periodSeconds } = parseTaskRate('Arrivals', typed, period, rangeOf('arrivalsPerHour'));
    return setWork({ arrivalsPerHour: perHour, periodSeconds });
  }
  return (
    <div className="process-line process-work" data-work={work}>
      <label htmlFor={id}>
        <span>Work</span>
        <Select id={id} value={work} options={options} onChange={choose} />
      </label>
      {work === 'arrivals' && (
        <DraftInput
          name="Arrivals"
          className="process-field"
          text={formatRate((process.arrivalsPerHour * period) / SECONDS_PER_HOUR, period)}
          onCommit={setArrivals}
        />
      )}
      {work === 'batch' && (
        <DraftInput
          name="Tasks in the batch"
          className="process-field"
          text={`${formatNumber(process.tasks)} task${process.tasks === 1 ? '' : 's'}`}
          onCommit={(typed) => setWork({ tasks: parseBatch(typed, rangeOf('tasks')) })}
        />
      )}
      {work === 'batch' && (
        <div className="process-start">
          <label htmlFor={`${id}-start`} title="Paid once, as for setting up a test shard or loading a model">
            Start-up time of each agent
          </label>
          <DraftInput
            id={`${id}-start`}
            name="Start-up time of each agent"
            className="process-field"
            text={formatStepTime(process.startSeconds)}
            onCommit={(typed) =>
              setWork({ startSeconds: parseStart(typed, process.startSeconds, rangeOf('startSeconds')) })
            }
          />
        </div>
      )}
      {work === 'batch' && (
        <div className="process-start">
          <label
            htmlFor={`${id}-waves`}
            title="A wave begins only when all agents have finished the one before"
          >
            Agents start a task
          </label>
          <Select
            id={`${id}-waves`}
            value={process.waves ? 'waves' : 'free'}
            options={waveOptions}
            onChange={(start) => void setWork({ waves: start === 'waves' }).catch(showError)}
          />
        </div>
      )}
      {(work === 'batch' || isStepOpen || hasPrice(process)) && (
        <div className="process-start">
          <label htmlFor={`${id}-price`} title="Paid whether the agent is busy or not, as for its machine">
            Cost of each agent an hour
          </label>
          <DraftInput
            id={`${id}-price`}
            name="Cost of each agent an hour"
            className="process-field"
            text={formatTypedPrice(process.agentPrice)}
            placeholder="none"
            onCommit={(typed) => setWork({ agentPrice: parseAgentPrice(typed, rangeOf('agentPrice')) })}
          />
        </div>
      )}
    </div>
  );
}
