import { ChevronDown, Plus } from 'lucide-react';
import { type ClipboardEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import {
  agentStepCount,
  isLogNormal,
  MAX_STEPS,
  meanSeconds,
  type Process,
  SECONDS_PER_HOUR,
} from '../../../engine/contract/processSteps.ts';
import { formatAmount, formatLimit, formatStepTime } from '../../../engine/contract/processText.ts';
import { DraftInput } from '../../../app/common/controls/DraftInput.tsx';
import { Select } from '../../../app/common/controls/Select.tsx';
import { showError } from '../../../app/common/store/errors.ts';
import { openStep, openStepStore } from '../../../app/views/environment/store/openStep.ts';
import { useController } from '../../../app/playground/context.ts';
import { StepDetails, useRowReviser, useStepSetter } from './StepDetails.tsx';
import { reviseTable, shownSystem } from './store/editing.ts';
import { type Column, hasSeveralCells, pasteRows, replacesSteps } from './store/pastedRows.ts';
import {
  createRow,
  formatEnds,
  formatTime,
  hasTypedRange,
  lacksTokens,
  readLimit,
  shareTokens,
  type Table,
  withTime,
  workOf,
} from './store/steps/table.ts';
import { formatTypedPrice } from './store/steps/prices.ts';
import { formatTypedShare, parseName, parseStepTime, readBudget, unitOfTime } from './store/steps/typing.ts';
import { useRanges, useTable } from './useProcess.ts';
import './stepTable.css';

/** What a row assumes and, while it is folded, what it would otherwise hide. */
function listNotes({ steps, tasks }: Table, index: number, isOpen: boolean): string[] {
  const step = steps[index];
  const { share, back, backTo, conflictAgents, extraSeconds, rate, rateSeconds, resets, uses, steady } = step;
  const conflicts = conflictAgents > 0 ? ` conflict if there are ${conflictAgents} agents, and go` : '';
  const assumed = step.isAssumed && !steady && `assumed to vary from ${formatEnds(step, 2).join(' to ')}`;
  // The field is too narrow for both times.
  const tail =
    isLogNormal(step) &&
    `1 in 20 takes over ${formatStepTime(step.p95Seconds)}, so the mean is ${formatStepTime(meanSeconds(step), 3)}`;
  // This lets a batch finish sooner than its tasks divided by the rate.
  const headStart = tasks > 0 && rate > 0 && 'the allowance starts full';
  const hidden = [
    // The field is too narrow for two limits.
    rate > 0 && step.limit > 0 && formatLimit(step),
    share < 1 && `only ${formatTypedShare(share)} of tasks`,
    rate > 0 && `uses ${formatAmount(uses)} of the ${step.budget ?? 'limit'} each time`,
    rate > 0 && resets && `the limit resets after ${formatStepTime(rateSeconds)}`,
    rate > 0 && !resets && rateSeconds > SECONDS_PER_HOUR && 'the limit refills evenly',
    back > 0 && `${formatTypedShare(back)}${conflicts} back to ${steps[backTo - 1].name}`,
    extraSeconds > 0 && `${formatStepTime(extraSeconds)} slower for each other agent`,
    steady && 'always the same time',
    step.price > 0 && `costs ${formatTypedPrice(step.price)} each time`,
  ];
  const question = lacksTokens(step) && 'type how many tokens it uses each time';
  return [assumed, tail, headStart, question, ...(isOpen ? [] : hidden)].flatMap((note) => note || []);
}

interface StepRowProps {
  process: Table;
  index: number;
  /** Asks for the focus in one of a row's fields, once it is there. */
  focusField(index: number, field: string): void;
}

function StepRow({ process, index, focusField }: StepRowProps): ReactNode {
  const controller = useController();
  const step = process.steps[index];
  const set = useStepSetter(index);
  const revise = useRowReviser(index);
  const rangeOf = useRanges();
  const isOpen = useStore(openStepStore).index === index;
  const notes = listNotes(process, index, isOpen);
  function setTime(typed: string): Promise<void> {
    const shown = step.seconds * (hasTypedRange(step) ? 1 + step.spread : 1);
    const time = parseStepTime(typed, unitOfTime(shown), rangeOf('seconds'));
    return reviseTable(controller, (latest) => ({
      ...latest,
      steps: latest.steps.with(index, withTime(latest.steps[index], time, workOf(latest))),
    }));
  }
  async function setLimit(typed: string): Promise<void> {
    const typedLimits = readLimit(typed, step, rangeOf);
    const limits = { ...typedLimits, uses: shareTokens({ ...step, ...typedLimits }).uses };
    const hasUsesOfPrice = limits.uses !== typedLimits.uses;
    // A limit on another thing is a new one, so it does not act on the running simulation.
    if (limits.budget === step.budget) await set(limits);
    else await revise((row) => ({ ...row, ...limits }));
    // A rate means nothing until the visitor has seen how much of it a pass is taken to use.
    const asksForUses = readBudget(typed) !== undefined && !hasUsesOfPrice;
    if (asksForUses || (limits.rate > 0 && (step.rate === 0 || limits.uses !== step.uses))) openStep(index);
    if (asksForUses) focusField(index, 'uses');
  }
  async function fillRows(text: string, column: Column): Promise<void> {
    const work = replacesSteps(text, { index, column }) ? { isBrought: true } : undefined;
    await reviseTable(controller, (latest) => pasteRows(latest, text, { index, column }, rangeOf), { work });
    // As for a typed rate, the visitor must see how much of it a pass is taken to use.
    const { steps } = shownSystem(controller.state).process;
    const rated = steps.findIndex(({ rate }, at) => rate > 0 && rate !== process.steps.at(at)?.rate);
    openStep(rated < 0 ? null : rated);
  }
  function paste(event: ClipboardEvent, column: Column): void {
    const text = event.clipboardData.getData('text');
    if (!hasSeveralCells(text)) return;
    event.preventDefault();
    fillRows(text, column).catch(showError);
  }
  return (
    <li className="process-row" data-open={isOpen}>
      <DraftInput
        name={`Name of step ${index + 1}`}
        className="process-field process-name"
        describedBy="process-name-hint"
        text={step.name}
        onPaste={(event) => paste(event, 'name')}
        onCommit={(typed) => set({ name: parseName(typed, rangeOf('name')) })}
      />
      <DraftInput
        name={`Time of ${step.name}`}
        className="process-field process-time"
        describedBy="process-time-hint"
        text={formatTime(step)}
        onPaste={(event) => paste(event, 'time')}
        onCommit={setTime}
      />
      <DraftInput
        name={`Limit of ${step.name}`}
        className="process-field process-limit"
        describedBy="process-limit-hint"
        text={formatLimit(step)}
        placeholder="none"
        onPaste={(event) => paste(event, 'limit')}
        onCommit={setLimit}
      />
      <button
        type="button"
        className="icon-button"
        aria-label={`More about ${step.name}`}
        title="Cost, rework, skipping, slowdowns and more"
        aria-expanded={isOpen}
        onClick={() => openStep(isOpen ? null : index)}
      >
        <ChevronDown />
      </button>
      {notes.length > 0 && <p className="process-note">{notes.join('; ')}</p>}
      {isOpen && <StepDetails process={process} index={index} />}
    </li>
  );
}

/** Whether an agent stays with its task decides the answer, so that assumption is always in sight. */
function HandOffMenu({ process }: { process: Process }): ReactNode {
  const controller = useController();
  const held = agentStepCount(process);
  const handOffs = process.steps
    .slice(0, -1)
    .map(({ name }, index) => ({ value: index + 1, label: `Agents move on after ${name}` }));
  return (
    <Select
      className="select process-hand-off"
      aria-label="Hand-off"
      title="After a hand-off, the agent starts its next task, and this one goes on alone."
      value={held < process.steps.length ? held : 0}
      options={[{ value: 0, label: 'Agents wait at every step' }, ...handOffs]}
      onChange={(step) => void controller.setParameter('environment.handOffAfter', step).catch(showError)}
    />
  );
}

/** Two equal limits may be the same people, whom the model would count twice. */
function mayShareLimit({ steps }: Process): boolean {
  const limits = steps.map(({ limit }) => limit).filter(Boolean);
  return new Set(limits).size < limits.length;
}

/** The steps with their times and limits. The rarer fields unfold from each row. */
export function StepTable(): ReactNode {
  const controller = useController();
  const process = useTable();
  const { steps } = process;
  const list = useRef<HTMLOListElement>(null);
  const [wanted, setWanted] = useState<{ index: number; field: string }>();
  const focusField = (index: number, field: string): void => setWanted({ index, field });
  useEffect(() => {
    if (wanted)
      list.current?.children[wanted.index]?.querySelector<HTMLElement>(`.process-${wanted.field}`)?.focus();
  }, [wanted]);
  async function addStep(): Promise<void> {
    await reviseTable(controller, (latest) => ({
      ...latest,
      steps: [...latest.steps, createRow(latest, latest.steps.length)].slice(0, MAX_STEPS),
    }));
    focusField(steps.length, 'name');
  }
  return (
    <div
      className="process-table"
      data-ranges={steps.some((step) => hasTypedRange(step) || isLogNormal(step))}
    >
      <div className="process-head" aria-hidden>
        <span className="process-heading">Step</span>
        <span className="process-heading">Takes</span>
        <span className="process-heading">Limit</span>
        <span className="process-hint" id="process-name-hint">
          Type a name, or paste rows of a spreadsheet
        </span>
        <span className="process-hint" id="process-time-hint">
          “4 min”, “10-30 min” or “6 min, p95 25 min”
        </span>
        <span className="process-hint" id="process-limit-hint">
          Limit: “2”, “50 a min” or “none”
        </span>
      </div>
      <ol ref={list} aria-label="Steps">
        {steps.map((_, index) => (
          <StepRow key={index} {...{ process, index, focusField }} />
        ))}
      </ol>
      {mayShareLimit(process) && (
        <p className="process-note">
          If the same person or machine does two steps, add their times in one row.
        </p>
      )}
      <div className="process-foot">
        {steps.length < MAX_STEPS && (
          <button type="button" className="text-button" onClick={() => addStep().catch(showError)}>
            <Plus /> Add a step
          </button>
        )}
        {steps.length > 1 && <HandOffMenu process={process} />}
      </div>
    </div>
  );
}
