import type { ReactNode } from 'react';
import { programsOf } from '../../../engine/contract/program.ts';
import { setupPictures, type Step } from '../../../teaching/lessons/lesson.ts';
import { newAction, newPrediction } from '../store/newParts.ts';
import { isResultMeasured } from '../store/verdict.ts';
import { hasStage } from '../../../document/presentation.ts';
import { stageLink } from '../../share/store/links.ts';
import { navigate } from '../../common/store/route.ts';
import { Checkbox } from '../../share/Checkbox.tsx';
import { StageOptions } from '../../share/StageOptions.tsx';
import { useCatalog } from '../../share/useCatalog.ts';
import { ActionEditor, OverviewSize } from './ActionEditor.tsx';
import { ChallengeEditor } from './ChallengeEditor.tsx';
import { ExerciseEditor } from './ExerciseEditor.tsx';
import { LineField, NumberField, TextField } from './fields.tsx';
import { PredictionEditor } from './PredictionEditor.tsx';
import { TourStepFields } from './TourFields.tsx';

const DEFAULT_CHALLENGE_SECONDS = 30;

interface StepEditorProps {
  step: Step;
  /** A tour has chapters, and nothing that is marked. */
  isTour: boolean;
  onChange(step: Step): void;
  /** Shown in the prediction's form. */
  children: ReactNode;
}

/** The form for one step of a draft: its text, views and controls, and any action, prediction, challenge or exercise. */
export function StepEditor({ step, isTour, onChange, children }: StepEditorProps): ReactNode {
  // They are still checked after a tour has become a lesson, so they must stay within reach.
  const hasTourFields = (step.real ?? step.action?.guesses) !== undefined;
  const { playground, prediction, challenge, exercise, action, overview, mystery } = step;
  const hasRoomForTask = !action && !challenge && !exercise;
  const hasProgram = playground !== undefined && programsOf(playground.scenario).length === 1;
  const catalog = useCatalog();
  const isStaged = playground && catalog && hasStage(catalog, playground.scenario);
  const isCompared = Boolean(playground?.pinned.length);
  const pictures = setupPictures.filter(
    (name) => (name !== 'stage' || isStaged) && (name !== 'compare' || isCompared),
  );
  const update = (patch: Partial<Step>): void => onChange({ ...step, ...patch });
  const addChallenge = (): void =>
    update({ challenge: { seconds: playground?.view.duration ?? DEFAULT_CHALLENGE_SECONDS, goals: [] } });
  return (
    <div className="share-form">
      <LineField label="Step title" value={step.title} onChange={(title) => update({ title })} />
      <TextField label="Text" value={step.text} onChange={(text) => update({ text })} />
      {mystery && (
        <p className="muted">
          Each student gets a case of their own. Their first answer earns one mark if it is right.
        </p>
      )}
      {overview && (
        <OverviewSize
          label="Agents"
          value={overview.agents}
          onChange={(agents) => update({ overview: { agents } })}
        />
      )}
      {(playground ?? step.question) !== undefined && (
        <>
          <StageOptions stage={step} time={playground?.view.time} onChange={update} />
          <p className="muted">
            To change what runs,{' '}
            <button type="button" className="link" onClick={() => navigate(stageLink(step))}>
              {playground ? 'open it in the Playground' : 'open the question'}
            </button>
            , press Add to lesson and choose this step as the position.
          </p>
        </>
      )}
      {prediction && (
        <PredictionEditor
          isTimed={!isResultMeasured(step)}
          prediction={prediction}
          pictures={playground && pictures}
          onChange={(next) => update({ prediction: next })}
        >
          {children}
        </PredictionEditor>
      )}
      {challenge && playground && catalog && (
        <ChallengeEditor
          challenge={challenge}
          document={playground}
          controls={step.controls}
          actions={step.actions}
          catalog={catalog}
          onChange={(next) => update({ challenge: next })}
        />
      )}
      {exercise && <ExerciseEditor exercise={exercise} onChange={(next) => update({ exercise: next })} />}
      {action && catalog && (
        <ActionEditor {...{ step, action, catalog }} onChange={(next) => update({ action: next })} />
      )}
      <div className="share-row">
        {hasRoomForTask && (playground ?? overview) && (
          <button type="button" className="button" onClick={() => update({ action: newAction(step) })}>
            Add action
          </button>
        )}
        {!prediction && !isTour && !overview && !mystery && catalog && (
          <button
            type="button"
            className="button"
            onClick={() => update({ prediction: newPrediction(step, catalog) })}
          >
            Add prediction
          </button>
        )}
        {hasRoomForTask && !isTour && hasProgram && (
          <button type="button" className="button" onClick={() => update({ exercise: {} })}>
            Add exercise
          </button>
        )}
        {hasRoomForTask && !isTour && playground && (
          <button type="button" className="button" onClick={addChallenge}>
            Add challenge
          </button>
        )}
      </div>
      {(isTour || hasTourFields) && <TourStepFields step={step} onChange={update} />}
      {(!isTour || step.explain) && (
        <TextField
          label="Ask for a written reason"
          rows={1}
          value={step.explain}
          onChange={(explain) => update({ explain: explain || undefined })}
        />
      )}
      <TextField label="Teacher’s notes" value={step.notes} onChange={(notes) => update({ notes })} />
      {!isTour && (
        <Checkbox
          label="Done in class, without marks"
          checked={step.inClass === true}
          onChange={(inClass) => update({ inClass: inClass || undefined, minutes: undefined })}
        />
      )}
      {(step.inClass ?? step.minutes) !== undefined && (
        <NumberField
          label="Length (minutes)"
          value={step.minutes}
          onChange={(minutes) => update({ minutes })}
        />
      )}
    </div>
  );
}
