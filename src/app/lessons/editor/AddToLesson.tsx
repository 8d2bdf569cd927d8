import { type ReactNode, type SyntheticEvent, useState } from 'react';
import { useStore } from 'zustand';
import { namesMessage } from '../../../engine/contract/command.ts';
import { type Lesson, MAX_STEPS, type Step } from '../../../teaching/lessons/lesson.ts';
import { editorLink, packLesson } from '../../../teaching/lessons/links.ts';
import { errorText } from '../../../engine/contract/values.ts';
import { withQuestion } from '../store/askedStep.ts';
import { withSettledSliders } from '../store/capture.ts';
import {
  createDraft,
  currentDraftId,
  emptyLesson,
  lessonWork,
  listDrafts,
  saveDraft,
  selectedSteps,
  titleOfDraft,
} from '../store/drafts.ts';
import { newStep } from '../store/newParts.ts';
import type { Catalog } from '../../../document/parameters.ts';
import { stageChoices } from '../../share/store/choices.ts';
import { showNotice } from '../../common/store/notices.ts';
import { navigate } from '../../common/store/route.ts';
import type { Asked, Capture, CaptureProps } from '../../common/capture.ts';
import { useAsync } from '../../common/useAsync.ts';
import { Checkbox } from '../../share/Checkbox.tsx';
import { StageOptions } from '../../share/StageOptions.tsx';
import { useCatalog } from '../../share/useCatalog.ts';
import { useSharedCapture } from '../../share/useSharedCapture.ts';
import { LineField, SelectField, TextField } from './fields.tsx';

type Source = Capture & { asked: Asked };

/**
 * A step with the captured `stage`, which is a Playground document or a question. One that replaces another keeps its
 * texts, and whatever else still applies.
 */
function stepFrom(
  { title, stage, asked }: Source,
  catalog: Catalog,
  { tour }: Lesson,
  replaced?: Step,
): Step {
  const choices = stageChoices(stage, catalog);
  const fresh = newStep(title, stage, catalog, tour);
  // A step is its own start, has its own text, and hides its answer with a prediction.
  fresh.playground &&= {
    ...fresh.playground,
    start: undefined,
    view: { ...fresh.playground.view, headline: undefined, hidesAnswer: undefined },
  };
  if (!replaced) return tour ? fresh : withQuestion(fresh, asked, catalog);
  const { playground, question: _question, design: _design, overview: _overview, ...rest } = replaced;
  const { views, controls, challenge, action, mystery: _mystery, ...texts } = rest;
  // A step shows either a Playground or a question, whose views and controls differ.
  const isSameKind = Boolean(playground) === Boolean(stage.playground);
  if (!choices || !isSameKind) return { ...fresh, ...texts };
  const kept = controls?.filter((path) => choices.controls.some(({ id }) => id === path));
  return { ...fresh, ...texts, views, controls: kept, challenge, action };
}

function AddForm({
  capture,
  onClose,
  catalog,
}: CaptureProps & { capture: Source; catalog: Catalog }): ReactNode {
  const drafts = new Map(listDrafts(useStore(lessonWork.store)).map(([id, { lesson }]) => [id, lesson]));
  // Empty for a new lesson.
  const [draftId, setDraftId] = useState(currentDraftId() ?? '');
  const [newTitle, setNewTitle] = useState(emptyLesson.title);
  // The index of the step to replace, or null to add one at the end.
  const [replaces, setReplaces] = useState<number | null>(null);
  const draft = drafts.get(draftId) ?? { ...emptyLesson, title: newTitle };
  const [step, setStep] = useState(() => stepFrom(capture, catalog, draft));
  const [error, setError] = useState('');
  // A command that names a message is valid only if the slider changes before it are replayed too.
  const [replaysSliders, setReplaysSliders] = useState(step.playground?.commands.some(namesMessage) ?? false);
  // The same run with the moved sliders at their final values from the start, if any were moved.
  const settled = step.playground && withSettledSliders(step.playground);
  // The copied question is about the final values, so its answer need not hold for a replay that begins with others.
  const prediction = settled && replaysSliders && replaces === null ? undefined : step.prediction;
  const index = replaces ?? draft.steps.length;
  const update = (patch: Partial<Step>): void => setStep({ ...step, ...patch });

  function choosePosition(position: number | null): void {
    if (position === replaces) return;
    setReplaces(position);
    setStep(stepFrom(capture, catalog, draft, position === null ? undefined : draft.steps[position]));
  }
  function chooseDraft(id: string): void {
    const chosen = drafts.get(id) ?? emptyLesson;
    const fresh = stepFrom(capture, catalog, chosen);
    setDraftId(id);
    setReplaces(null);
    if (replaces !== null) setStep(fresh);
    else if (chosen.tour !== draft.tour) {
      // A tour asks nothing, and a question brings its own start, curve and action.
      const asking = fresh.prediction !== step.prediction && {
        playground: fresh.playground,
        action: fresh.action,
      };
      update({ controls: fresh.controls, prediction: fresh.prediction, ...asking });
    }
  }
  function add(event: SyntheticEvent): void {
    event.preventDefault();
    if (index >= MAX_STEPS)
      return setError(`A lesson has at most ${MAX_STEPS} steps. Choose another lesson.`);
    const added = settled && !replaysSliders ? { ...step, playground: settled } : { ...step, prediction };
    const lesson = { ...draft, steps: draft.steps.toSpliced(index, 1, added) };
    try {
      // Refuses a step that would make the lesson too large to open.
      packLesson(lesson);
    } catch (cause) {
      return setError(errorText(cause));
    }
    const id = draftId || createDraft(emptyLesson);
    saveDraft(id, lesson);
    selectedSteps.set(id, index);
    showNotice({
      id: 'lesson-added',
      text: `Saved as step ${index + 1} of “${lesson.title}”.`,
      action: { label: 'Edit lesson', run: () => navigate(editorLink(id)) },
    });
    onClose();
  }

  return (
    <form className="share-form" onSubmit={add}>
      {drafts.size > 0 && (
        <SelectField label="Lesson" value={draftId} onChange={chooseDraft}>
          {[...drafts.keys()].map((id) => (
            <option key={id} value={id}>
              {titleOfDraft(id)}
            </option>
          ))}
          <option value="">New lesson…</option>
        </SelectField>
      )}
      {draftId === '' && <LineField label="Lesson title" value={newTitle} onChange={setNewTitle} />}
      {draft.steps.length > 0 && (
        <SelectField
          label="Position"
          value={String(replaces ?? '')}
          onChange={(value) => choosePosition(value === '' ? null : Number(value))}
        >
          <option value="">New step {draft.steps.length + 1}</option>
          {draft.steps.map(({ title }, at) => (
            <option key={at} value={at}>
              Replace step {at + 1}: {title}
            </option>
          ))}
        </SelectField>
      )}
      <LineField label="Step title" value={step.title} onChange={(title) => update({ title })} />
      <TextField label="Text" value={step.text} onChange={(text) => update({ text })} />
      {prediction && replaces === null && <p className="muted">The step asks: {prediction.prompt}</p>}
      <StageOptions stage={step} time={capture.time} onChange={update} />
      {settled && (
        <Checkbox
          label="Replay slider changes instead of starting with their final values"
          checked={replaysSliders}
          onChange={setReplaysSliders}
        />
      )}
      {error && (
        <p className="share-warning" role="alert">
          {error}
        </p>
      )}
      <div className="share-row">
        <button type="submit" className="button primary">
          {replaces === null ? 'Add step' : 'Replace step'}
        </button>
      </div>
    </form>
  );
}

/** The dialog that saves the Playground or question on screen as a step of a draft lesson. */
export function AddToLesson(props: CaptureProps): ReactNode {
  const catalog = useCatalog();
  const capture = useSharedCapture(props.capture);
  const { value: asked, error } = useAsync('question', async () => (await props.capture.ask?.()) ?? {});
  if (error !== undefined) throw new Error(error);
  if (!catalog || !capture || !asked) return <p className="muted">Loading…</p>;
  return <AddForm {...props} capture={{ ...capture, asked }} catalog={catalog} />;
}
