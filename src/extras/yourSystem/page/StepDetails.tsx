import { ArrowDown, ArrowUp } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { MAX_P95_RATIO, type Step } from '../../../engine/contract/processSteps.ts';
import { formatAmount, formatStepTime } from '../../../engine/contract/processText.ts';
import { DraftInput } from '../../../app/common/controls/DraftInput.tsx';
import { Select } from '../../../app/common/controls/Select.tsx';
import { Slider } from '../../../app/common/controls/Slider.tsx';
import { showError } from '../../../app/common/store/errors.ts';
import { openStep } from '../../../app/views/environment/store/openStep.ts';
import { useController } from '../../../app/playground/context.ts';
import { reviseTable, shownSystem, throwWithoutPath } from './store/editing.ts';
import { formatPrice, formatTypedPrice, parsePrice } from './store/steps/prices.ts';
import {
  formatAllowance,
  moveStep,
  type Row,
  type Table,
  tokensOfLimit,
  withPrice,
  withUses,
} from './store/steps/table.ts';
import { formatTypedShare, parseAgents, parseShare, parseSlowdown, parseUses } from './store/steps/typing.ts';
import { useRanges, useSliderOf, useTable } from './useProcess.ts';
import { bringIntoView } from '../../../app/common/hostPage.ts';

const TIME_STOPS = [
  ...[1, 2, 3, 5, 10, 15, 20, 30, 45, 60, 90],
  ...[2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 45, 60, 90, 120].map((minutes) => 60 * minutes),
];

const MIN_CONFLICT_AGENTS = 2;

/** Sets those of a step's values that differ, as one undo step. A limit acts on the running simulation. */
export function useStepSetter(index: number): (values: Partial<Step>) => Promise<void> {
  const controller = useController();
  const step: Readonly<Record<string, unknown>> = { ...useTable().steps[index] };
  return async (values) => {
    const changed = Object.entries(values).filter(([key, value]) => step[key] !== value);
    const set = Object.fromEntries(changed.map(([key, value]) => [`environment.${key}${index + 1}`, value]));
    if (changed.length > 0) await controller.apply({ set }).catch(throwWithoutPath);
  };
}

/** Changes a row together with its notes, as one undo step. */
export function useRowReviser(index: number): (revise: (row: Row) => Row) => Promise<void> {
  const controller = useController();
  return (revise) =>
    reviseTable(controller, (latest) => ({
      ...latest,
      steps: latest.steps.with(index, revise(latest.steps[index])),
    }));
}

/** The times that a median may have beside its 95th percentile. */
const listTimeStops = ({ seconds, p95Seconds }: Step): number[] =>
  p95Seconds > 0
    ? [...new Set([...TIME_STOPS, seconds, p95Seconds])]
        .filter((stop) => stop <= p95Seconds && MAX_P95_RATIO * stop >= p95Seconds)
        .sort((a, b) => a - b)
    : TIME_STOPS;

function revealRow(details: HTMLElement | null): void {
  bringIntoView(details?.parentElement);
}

interface StepProps {
  process: Table;
  index: number;
}

function StepButtons({ process: { steps }, index }: StepProps): ReactNode {
  const controller = useController();
  function moveTo(to: number | null, button: HTMLElement): void {
    // The button goes with its row, so the focus returns to the table.
    const rows = button.closest('ol')?.children;
    rows?.[to ?? Math.max(0, index - 1)]?.querySelector<HTMLElement>('[aria-expanded]')?.focus();
    reviseTable(controller, (latest) => moveStep(latest, index, to)).catch(showError);
    openStep(to);
  }
  const button = (name: string, to: number, icon: ReactNode): ReactNode => (
    <button
      type="button"
      className="icon-button"
      aria-label={name}
      title={name}
      disabled={to < 0 || to === steps.length}
      onClick={({ currentTarget }) => moveTo(to, currentTarget)}
    >
      {icon}
    </button>
  );
  return (
    <div>
      <button
        type="button"
        className="link"
        disabled={steps.length === 1}
        onClick={({ currentTarget }) => moveTo(null, currentTarget)}
      >
        Remove step
      </button>
      {button('Move up', index - 1, <ArrowUp />)}
      {button('Move down', index + 1, <ArrowDown />)}
    </div>
  );
}

/** Turns a step's rework into conflicts, whose share holds for one size of the team. */
function ConflictFields({ process, index }: StepProps): ReactNode {
  const { conflictAgents } = process.steps[index];
  const set = useStepSetter(index);
  const agents = useStore(useController().store, (state) => shownSystem(state).agents);
  const seenWith = conflictAgents || Math.max(MIN_CONFLICT_AGENTS, agents);
  return (
    <div className="process-conflicts">
      <label>
        <input
          type="checkbox"
          checked={conflictAgents > 0}
          onChange={({ target }) =>
            void set({ conflictAgents: target.checked ? seenWith : 0 }).catch(showError)
          }
        />
        These are conflicts, seen with
      </label>
      <DraftInput
        name="Agents with which the conflicts were seen"
        className="process-field"
        text={String(seenWith)}
        onCommit={(typed) => set({ conflictAgents: parseAgents('Conflicts', typed, MIN_CONFLICT_AGENTS) })}
      />
      agents
      {conflictAgents > 0 && <small>Count every attempt to merge, including repeats.</small>}
    </div>
  );
}

function PriceField({ process, index }: StepProps): ReactNode {
  const step = process.steps[index];
  const revise = useRowReviser(index);
  const rangeOf = useRanges();
  const tokens = tokensOfLimit(step);
  function setPrice(typed: string): Promise<void> {
    const price = parsePrice(typed, tokens, rangeOf('price'));
    return revise((row) => withPrice(row, price));
  }
  return (
    <div>
      Each time costs
      <DraftInput
        name={`Cost of ${step.name}`}
        className="process-field process-price"
        text={formatPrice(step)}
        placeholder={tokens ? '$4.50, or $3/M tokens' : '$4.50, or 1.5M at $3/M'}
        onCommit={setPrice}
      />
      {step.tokenPrice && <span className="muted">= {formatTypedPrice(step.price)}</span>}
    </div>
  );
}

/** The fields that unfold from a step's row. */
export function StepDetails({ process, index }: StepProps): ReactNode {
  const { steps } = process;
  const step = steps[index];
  const set = useStepSetter(index);
  const rangeOf = useRanges();
  const revise = useRowReviser(index);
  const time = useSliderOf(`environment.seconds${index + 1}`);
  const field = (key: keyof Step, name: string, text: string, read: (typed: string) => number): ReactNode => (
    <DraftInput
      name={name}
      className={`process-field process-${key}`}
      text={text}
      onCommit={(typed) => set({ [key]: read(typed) })}
    />
  );
  function setUses(typed: string): Promise<void> {
    const uses = parseUses(typed, step.rate, rangeOf('uses'));
    return revise((row) => withUses(row, uses));
  }
  const checkbox = (key: 'steady' | 'resets', label: string): ReactNode => (
    <label>
      <input
        type="checkbox"
        checked={step[key]}
        onChange={({ target }) => void set({ [key]: target.checked }).catch(showError)}
      />
      {label}
    </label>
  );
  return (
    <div className="process-details" role="group" aria-label={step.name} ref={revealRow}>
      <Slider
        label="Time"
        unit="s"
        {...rangeOf('seconds')}
        stops={listTimeStops(step)}
        value={step.seconds}
        {...time}
      />
      {step.rate > 0 && (
        <div>
          Each time uses{' '}
          <DraftInput
            name="Amount of the limit that each time uses"
            className="process-field process-uses"
            text={formatAmount(step.uses)}
            onCommit={setUses}
          />{' '}
          of the {formatAllowance(step)}
        </div>
      )}
      {step.rate > 0 && checkbox('resets', 'It resets all at once, instead of refilling evenly')}
      <PriceField process={process} index={index} />
      <div>
        {field('share', 'Share of tasks that take the step', formatTypedShare(step.share), (typed) =>
          parseShare('Share of tasks', typed, rangeOf('share')),
        )}{' '}
        of tasks take this step
      </div>
      <div>
        {field('back', 'Share of tasks that go back', formatTypedShare(step.back), (typed) =>
          parseShare('Share that goes back', typed, rangeOf('back')),
        )}{' '}
        go back to
        <Select
          aria-label="Step that they go back to"
          value={step.backTo}
          options={steps.slice(0, index + 1).map(({ name }, i) => ({ value: i + 1, label: name }))}
          onChange={(backTo) => void set({ backTo }).catch(showError)}
        />
      </div>
      {step.back > 0 && <ConflictFields process={process} index={index} />}
      <div>
        {field(
          'extraSeconds',
          'Time added for each other agent',
          formatStepTime(step.extraSeconds),
          (typed) => parseSlowdown(typed, step, rangeOf('extraSeconds')),
        )}{' '}
        <span>slower for each other agent, even an idle one</span>
      </div>
      {checkbox('steady', 'It always takes the same time')}
      <StepButtons process={process} index={index} />
    </div>
  );
}
