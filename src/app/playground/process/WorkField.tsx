import { type ReactNode, useId } from 'react';
import { formatNumber } from '../../../engine/contract/format.ts';
import { type Process, SECONDS_PER_HOUR } from '../../../engine/contract/processSteps.ts';
import { formatRate } from '../../../engine/contract/processText.ts';
import { upperBound } from '../../../findings/process/limits.ts';
import { periodOfArrivals } from '../../../findings/process/wording.ts';
import { DraftInput } from '../../common/controls/DraftInput.tsx';
import { Select } from '../../common/controls/Select.tsx';
import { showError } from '../../common/store/errors.ts';
import { useController } from '../context.ts';
import { currentSettings } from '../store/state.ts';
import { reviseProcess } from './store/editing.ts';
import { parseArrivals, parseBatch } from './store/typing.ts';
import { useProcess, useRanges } from './useProcess.ts';

const options = [
  { value: 'endless', label: 'never runs out' },
  { value: 'arrivals', label: 'arrives at…' },
  { value: 'batch', label: 'a batch of…' },
] as const;
type Work = (typeof options)[number]['value'];

const FIRST_BATCH = 100;
/** The first guess at the arrivals is this share of what the agents could finish at most. */
const FIRST_LOAD = 0.6;

function workOf({ tasks, arrivalsPerHour }: Process): Work {
  if (tasks > 0) return 'batch';
  return arrivalsPerHour > 0 ? 'arrivals' : 'endless';
}

/** Where the tasks come from: they never run out, arrive at a rate, or are a batch. */
export function WorkField(): ReactNode {
  const controller = useController();
  const process = useProcess();
  const rangeOf = useRanges();
  const id = useId();
  const work = workOf(process);
  const period = Math.round(SECONDS_PER_HOUR * periodOfArrivals(process.arrivalsPerHour).hours);
  const setWork = (values: Partial<Process>): Promise<void> =>
    reviseProcess(controller, (latest) => ({ ...latest, arrivalsPerHour: 0, tasks: 0, ...values }));
  function choose(kind: Work): void {
    const most = upperBound({ ...process, tasks: 0 }, currentSettings(controller.state).agents);
    const guesses = {
      endless: {},
      arrivals: { arrivalsPerHour: Number((FIRST_LOAD * most).toPrecision(1)) },
      batch: { tasks: FIRST_BATCH },
    };
    setWork(guesses[kind]).catch(showError);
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
          onCommit={(typed) =>
            setWork({ arrivalsPerHour: parseArrivals(typed, period, rangeOf('arrivalsPerHour')) })
          }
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
    </div>
  );
}
