import type { ReactNode } from 'react';
import { sourceParam } from '../../../engine/contract/program.ts';
import type { Exercise } from '../../../teaching/lessons/lesson.ts';
import { TextField } from './fields.tsx';

interface ExerciseEditorProps {
  exercise: Exercise;
  /** Undefined removes the exercise. */
  onChange(exercise: Exercise | undefined): void;
}

/** The form for a step's programming exercise: its hint, explanation and solution. */
export function ExerciseEditor({ exercise, onChange }: ExerciseEditorProps): ReactNode {
  const update = (patch: Exercise): void => onChange({ ...exercise, ...patch });
  return (
    <fieldset className="share-form lesson-editor-box">
      <legend>Exercise</legend>
      <p className="muted">
        Students start from this step’s program and must pass Check, with the check settings that the Code tab
        had when you added the step.
      </p>
      <TextField label="Hint" value={exercise.hint} onChange={(hint) => update({ hint })} />
      <TextField
        label="Why it works"
        value={exercise.explanation}
        onChange={(explanation) => update({ explanation })}
      />
      <label className="share-field">
        A solution (optional)
        <textarea
          className="input"
          rows={6}
          wrap="off"
          spellCheck={false}
          maxLength={sourceParam.maxLength}
          value={exercise.solution ?? ''}
          onChange={({ target }) => update({ solution: target.value || undefined })}
        />
      </label>
      <div className="share-row">
        <button type="button" className="button" onClick={() => onChange(undefined)}>
          Remove exercise
        </button>
      </div>
    </fieldset>
  );
}
