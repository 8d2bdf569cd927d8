import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { MAX_OPTIONS, MAX_TITLE_LENGTH, type Prediction } from '../../../teaching/lessons/lesson.ts';
import { capitalize } from '../../common/format.ts';
import { IconButton, LineField, NumberField, SelectField, TextField } from './fields.tsx';

interface PredictionEditorProps {
  prediction: Prediction;
  /** False where the result is a measured curve, which has no time. */
  isTimed: boolean;
  /** What can be shown until the answer. Absent for a question. */
  pictures?: readonly NonNullable<Prediction['picture']>[];
  onChange(prediction: Prediction | undefined): void;
  /** Follows the options. */
  children: ReactNode;
}

/** The form for a step's prediction: a multiple-choice question that the student answers before the run plays. */
export function PredictionEditor({
  prediction,
  isTimed,
  pictures,
  onChange,
  children,
}: PredictionEditorProps): ReactNode {
  const { options, answer } = prediction;
  const update = (patch: Partial<Prediction>): void => onChange({ ...prediction, ...patch });
  const removeOption = (index: number): void =>
    update({ options: options.toSpliced(index, 1), answer: index < answer ? answer - 1 : answer });
  return (
    <fieldset className="share-form lesson-editor-box">
      <legend>Prediction</legend>
      <LineField label="Question" value={prediction.prompt} onChange={(prompt) => update({ prompt })} />
      {options.map((option, index) => (
        <div key={index} className="share-copy">
          <input
            className="input"
            aria-label={`Option ${index + 1}`}
            placeholder={`Option ${index + 1}`}
            maxLength={MAX_TITLE_LENGTH}
            value={option}
            onChange={(event) => update({ options: options.with(index, event.target.value) })}
          />
          <label className="share-check">
            <input
              type="radio"
              name="answer"
              aria-label={`Option ${index + 1} is correct`}
              checked={index === answer}
              onChange={() => update({ answer: index })}
            />
            Correct
          </label>
          <IconButton
            icon={X}
            label={`Remove option ${index + 1}`}
            disabled={options.length <= 2 || index === answer}
            onClick={() => removeOption(index)}
          />
        </div>
      ))}
      {children}
      <TextField
        label="Explanation after the reveal"
        value={prediction.explanation}
        onChange={(explanation) => update({ explanation })}
      />
      {pictures && (
        <SelectField
          label="Picture until the answer"
          value={prediction.picture ?? ''}
          onChange={(name) => update({ picture: pictures.find((picture) => picture === name) })}
        >
          <option value="">Automatic</option>
          {pictures.map((name) => (
            <option key={name} value={name}>
              {capitalize(name)}
            </option>
          ))}
        </SelectField>
      )}
      {isTimed && (
        <NumberField
          label="Verdict at (simulated seconds; empty for the end)"
          value={prediction.verdictAt}
          onChange={(verdictAt) => update({ verdictAt })}
        />
      )}
      <div className="share-row">
        <button
          type="button"
          className="button"
          disabled={options.length >= MAX_OPTIONS}
          onClick={() => update({ options: [...options, ''] })}
        >
          Add option
        </button>
        <button type="button" className="button" onClick={() => onChange(undefined)}>
          Remove prediction
        </button>
      </div>
    </fieldset>
  );
}
