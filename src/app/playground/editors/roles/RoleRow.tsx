import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { START } from '../../../../engine/contract/workflow.ts';
import { bringIntoView } from '../../../common/hostPage.ts';
import { DraftInput } from '../../../common/controls/DraftInput.tsx';
import { ChoiceSelect, Settings } from './fields.tsx';
import { RateLines } from './RateLines.tsx';
import { canAddAfter, canRemove, withName, withoutStep, withStepAfter } from './store/chain.ts';
import { cautionAt, type NodeChoice } from './store/nodeChoices.ts';
import { type EditedWorkflow, useNodeEditor } from './useNodeEditor.ts';

interface RoleRowProps {
  edited: EditedWorkflow;
  name: string;
  isUnfolded: boolean;
  onUnfold(name?: string): void;
}

/** The table often ends at the lower edge of the controls. */
const reveal = (element: HTMLElement | null): void => bringIntoView(element, 'center');

/** A node's name, time, model and rates. Unfolding it shows the rest. */
export function RoleRow({ edited, name, isUnfolded, onUnfold }: RoleRowProps): ReactNode {
  const { workflow } = edited;
  const editor = useNodeEditor(edited, name);
  const { choices, fields, error, commit, perform, setField } = editor;
  const choiceProps = (choice: NodeChoice) => ({
    choice,
    onChoose: (option: string) => editor.choose(choice, option),
  });

  async function rename(text: string): Promise<void> {
    await commit((latest) => withName(latest, name, text), `renamed to ${text}`);
    onUnfold(text.trim());
  }

  const time = fields.find(({ isInRow }) => isInRow);
  const [model, ...others] = choices.filter(({ isInRow }) => isInRow);
  const caution = cautionAt(workflow, name);
  return (
    <fieldset className="role" aria-label={name}>
      <div className="role-line">
        <button
          type="button"
          className="role-name"
          aria-expanded={isUnfolded}
          onClick={() => onUnfold(isUnfolded ? undefined : name)}
        >
          <ChevronRight aria-hidden />
          {name}
        </button>
        {time && (
          <DraftInput
            name={`${name}: ${time.label}${time.isAssumed ? ' (assumed)' : ''}`}
            className={time.isAssumed ? 'input role-time role-assumed' : 'input role-time'}
            text={`${time.text} s`}
            onCommit={(text) => setField(time, text)}
          />
        )}
        {model && <ChoiceSelect owner={name} className="role-model" {...choiceProps(model)} />}
      </div>
      {name !== START && <RateLines workflow={workflow} name={name} commit={commit} />}
      {others.map((choice) => (
        <div key={choice.label} className="role-line">
          <span className="role-caption" aria-hidden>
            {choice.label}
          </span>
          <ChoiceSelect owner={name} className="role-choice" {...choiceProps(choice)} />
        </div>
      ))}
      {error && (
        <p ref={reveal} className="control-error">
          {error}
        </p>
      )}
      {isUnfolded && (
        <div className="role-details">
          {caution && <p className="muted">{caution}</p>}
          {name !== START && (
            <div className="role-field">
              <span aria-hidden>Name</span>
              <DraftInput name="Name" className="input" text={name} onCommit={rename} />
            </div>
          )}
          <Settings
            editor={editor}
            choices={choices.filter(({ isInRow }) => !isInRow)}
            fields={fields.filter(({ isInRow }) => !isInRow)}
          />
          <p className="role-actions">
            {canAddAfter(workflow, name) && (
              <button
                type="button"
                className="link"
                onClick={() => perform((latest) => withStepAfter(latest, name), 'step added')}
              >
                Add a step after
              </button>
            )}
            {canRemove(workflow, name) && (
              <button
                type="button"
                className="link"
                onClick={() => perform((latest) => withoutStep(latest, name), 'removed')}
              >
                Remove
              </button>
            )}
          </p>
        </div>
      )}
    </fieldset>
  );
}
