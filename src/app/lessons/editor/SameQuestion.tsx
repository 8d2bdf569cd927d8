import { type ReactNode, useState } from 'react';
import type { Prediction } from '../../../teaching/lessons/lesson.ts';
import { compareOptions } from '../store/options.ts';
import { SelectField } from './fields.tsx';

/** In place of an earlier option's position. */
const NEW = 'new';

interface SameQuestionProps {
  /** The question as it was handed out. */
  earlier: Prediction;
  prediction: Prediction;
  /** `reworded` says what became of each earlier option that is no longer there. */
  onSettle(isSame: boolean, reworded?: Prediction['reworded']): void;
  /** Says more about the change. */
  children?: ReactNode;
}

/** Asks the author whether students' answers still apply to a changed question, and which earlier option each new one is. */
export function SameQuestion({ earlier, prediction, onSettle, children }: SameQuestionProps): ReactNode {
  const { removed, added } = compareOptions(earlier, prediction);
  // By a new option's text, the position of the earlier option that it was.
  const [chosen, setChosen] = useState<ReadonlyMap<string, string>>(new Map());
  // One option in the place of one is most likely its rewording.
  const suggested = removed.length === 1 && added.length === 1 ? removed[0] : undefined;
  const doubtful = removed.length > 0 ? added : [];
  const valueOf = (option: string): string =>
    chosen.get(option) ?? (suggested === undefined ? '' : String(earlier.options.indexOf(suggested)));
  const findSuccessor = (text: string): string | undefined =>
    doubtful.find((option) => valueOf(option) === String(earlier.options.indexOf(text)));
  const keep = (): void =>
    onSettle(true, Object.fromEntries(removed.map((text) => [text, findSuccessor(text) ?? null])));
  return (
    <div className="share-field share-warning" role="group" aria-label="Same question?">
      <p>
        <strong>Same question?</strong> Students may have answered “{earlier.prompt}” {children}
      </p>
      {doubtful.map((option, index) => (
        <SelectField
          key={index}
          label={`“${option}” was`}
          value={valueOf(option)}
          onChange={(value) => setChosen(new Map(chosen).set(option, value))}
        >
          <option value="" disabled>
            Choose an earlier option
          </option>
          {removed.map((text) => (
            <option
              key={text}
              value={earlier.options.indexOf(text)}
              disabled={(findSuccessor(text) ?? option) !== option}
            >
              {text}
            </option>
          ))}
          <option value={NEW}>None: it is new</option>
        </SelectField>
      ))}
      <div className="share-row">
        <button
          type="button"
          className="button"
          disabled={doubtful.some((option) => !valueOf(option))}
          onClick={keep}
        >
          Yes, keep their answers
        </button>
        <button type="button" className="button" onClick={() => onSettle(false)}>
          No, ask it afresh
        </button>
      </div>
    </div>
  );
}
