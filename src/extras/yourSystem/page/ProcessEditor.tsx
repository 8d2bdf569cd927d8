/** The controls of a process: a column on a wide screen, and a dock with its sheets on a phone. */
import { FilePlus } from 'lucide-react';
import { Fragment, type ReactNode, useEffect, useId } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { starts } from '../../../content/yourSystem/starts.ts';
import { hasPrice, MAX_PROCESS_AGENTS } from '../../../engine/contract/processSteps.ts';
import { Select } from '../../../app/common/controls/Select.tsx';
import { Slider } from '../../../app/common/controls/Slider.tsx';
import { openHelp } from '../../../app/common/store/dialogs.ts';
import { showError } from '../../../app/common/store/errors.ts';
import { preloadStudyWorkers } from '../../../app/results/workers.ts';
import { openStep, openStepStore } from '../../../app/views/environment/store/openStep.ts';
import { useController } from '../../../app/playground/context.ts';
import { useShows } from '../../../app/playground/host.ts';
import { closeMeasuredField } from './MeasuredField.tsx';
import { CostCurve } from './ProcessCurve.tsx';
import { StepTable } from './StepTable.tsx';
import { isSameProcess } from './store/answerFeed.ts';
import { type Sheet, sheetStore, shownSystem, startFrom } from './store/editing.ts';
import { useAnswer, useSliderOf, useTable } from './useProcess.ts';
import { WhatWouldHelp } from './WhatWouldHelp.tsx';
import { WorkField } from './WorkField.tsx';

const OWN_STEPS = -1;
const BLANK_START = starts.length - 1;

/** Counts the choices of a starting point. As the key of the fields, it discards their rejected entries. */
const startCountStore = createStore(() => 0);

function StartMenu(): ReactNode {
  const controller = useController();
  const id = useId();
  const chosen = useStore(controller.store, (state) =>
    starts.findIndex(({ process }) => isSameProcess(process, shownSystem(state).process)),
  );
  const options = starts.map(({ label }, value) => ({ label, value }));
  function choose(index: number): void {
    openStep(null);
    closeMeasuredField();
    startCountStore.setState((count) => count + 1);
    startFrom(controller, starts[index]).catch(showError);
  }
  return (
    <div className="process-line">
      <label htmlFor={id}>
        <span>Start from</span>
        <Select
          id={id}
          value={chosen}
          options={
            chosen === OWN_STEPS ? [{ label: 'Your own steps', value: OWN_STEPS }, ...options] : options
          }
          onChange={choose}
        />
      </label>
      <button
        type="button"
        className="icon-button"
        aria-label="New system"
        title="New system"
        onClick={() => choose(BLANK_START)}
      >
        <FilePlus />
      </button>
    </div>
  );
}

/** Its track spans the curve's axis. */
function AgentsSlider(): ReactNode {
  const agents = useStore(useController().store, (state) => shownSystem(state).agents);
  const end = useAnswer().curve?.end ?? 2 * agents;
  const startCount = useStore(startCountStore);
  return (
    <Slider
      key={startCount}
      label="Agents"
      help="Each has one task at a time. It may be a program, a person or a machine."
      min={1}
      max={MAX_PROCESS_AGENTS}
      range={[1, Math.min(end, MAX_PROCESS_AGENTS)]}
      integer
      step={1}
      value={agents}
      {...useSliderOf('agents')}
    />
  );
}

function StepsAndWork(): ReactNode {
  const startCount = useStore(startCountStore);
  return (
    <Fragment key={startCount}>
      <StepTable />
      <WorkField />
    </Fragment>
  );
}

function LeftOut(): ReactNode {
  const isPriced = hasPrice(useTable());
  return (
    <p className="process-caveat">
      We count tasks, and{' '}
      <button
        type="button"
        className="link"
        onClick={() => openHelp({ page: 'your-system', anchor: 'limits' })}
      >
        leave out
      </button>{' '}
      their quality, refusals at a limit and working hours.{!isPriced && ' Unfold a step for its cost.'}
    </p>
  );
}

export function ProcessEditor(): ReactNode {
  // The next entry may need a simulation, whose workers take longer to start than to answer.
  return (
    <div className="process" onFocus={preloadStudyWorkers}>
      <StartMenu />
      <AgentsSlider />
      <StepsAndWork />
      <LeftOut />
    </div>
  );
}

const sheetNames: Record<Sheet, string> = {
  picture: 'Picture',
  steps: 'Steps',
  cost: 'Cost',
  help: 'What would help?',
};

/** The sheets on offer and the one on screen. The cost and the changes wait with the curve while the answer is hidden. */
function useSheets(): { sheets: Sheet[]; shown: Sheet } {
  const chosen = useStore(sheetStore);
  const answers: Sheet[] = hasPrice(useTable()) ? ['cost', 'help'] : ['help'];
  const sheets: Sheet[] = ['picture', 'steps', ...(useShows('curves') ? answers : [])];
  return { sheets, shown: sheets.includes(chosen) ? chosen : 'picture' };
}

/** A phone's controls: Agents, and the buttons that put the steps or the changes in the picture's place. */
export function ProcessDock(): ReactNode {
  const { sheets, shown } = useSheets();
  useEffect(() => {
    // A tap on a step's name in the picture opens its row.
    const unsubscribe = openStepStore.subscribe(
      ({ index }) => index !== null && sheetStore.setState('steps'),
    );
    return () => {
      unsubscribe();
      sheetStore.setState('picture');
    };
  }, []);
  return (
    <>
      <div className="process-agents">
        <AgentsSlider />
      </div>
      <div className="playground-chips process-chips" role="group" aria-label="Shown above the curve">
        {sheets.map((sheet) => (
          <button
            key={sheet}
            type="button"
            aria-pressed={sheet === shown}
            onClick={() => sheetStore.setState(sheet)}
          >
            {sheetNames[sheet]}
          </button>
        ))}
      </div>
    </>
  );
}

export function ProcessSheet(): ReactNode {
  const { shown } = useSheets();
  if (shown === 'picture') return null;
  if (shown === 'cost')
    return (
      <div className="process process-sheet">
        <CostCurve />
      </div>
    );
  return (
    <div key={shown} className="process process-sheet" onFocus={preloadStudyWorkers}>
      {shown === 'help' ? (
        <WhatWouldHelp />
      ) : (
        <>
          <StartMenu />
          <StepsAndWork />
        </>
      )}
      <LeftOut />
    </div>
  );
}
