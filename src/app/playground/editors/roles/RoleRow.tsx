import { ChevronRight } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { errorText } from '../../../../engine/contract/values.ts';
import { START, type Workflow } from '../../../../engine/contract/workflow.ts';
import { bringIntoView } from '../../../common/hostPage.ts';
import { DraftInput } from '../../../common/controls/DraftInput.tsx';
import { announce } from '../../../common/store/announce.ts';
import { useController } from '../../context.ts';
import { ChoiceField, ChoiceSelect, type Commit, NumberField } from './fields.tsx';
import { RateLines } from './RateLines.tsx';
import { canAddAfter, canRemove, withName, withoutStep, withStepAfter } from './store/chain.ts';
import { editWorkflow } from './store/editing.ts';
import { cautionAt, listNodeChoices, type NodeChoice } from './store/nodeChoices.ts';
import { listNodeFields, type NodeDefaults, type NodeField } from './store/nodeEdits.ts';

interface RoleRowProps {
  workflow: Workflow;
  name: string;
  defaults: NodeDefaults;
  isUnfolded: boolean;
  onUnfold(name?: string): void;
}

/** The table often ends at the lower edge of the controls. */
const reveal = (element: HTMLElement | null): void => bringIntoView(element, 'center');

/** A node's name, time, model and rates. Unfolding it shows the rest. */
export function RoleRow({ workflow, name, defaults, isUnfolded, onUnfold }: RoleRowProps): ReactNode {
  const controller = useController();
  const [error, setError] = useState('');
  const node = workflow.nodes[name];
  const choices = listNodeChoices(workflow, name);
  const fields = listNodeFields(workflow, name, defaults);

  const commit: Commit = async (edit, change) => {
    try {
      await editWorkflow(controller, edit);
      setError('');
      announce(`${name}: ${change}.`);
    } catch (problem) {
      setError(errorText(problem));
      throw problem;
    }
  };
  // `commit` shows any error, and rethrows it only so that a text field keeps its text.
  const perform = (...change: Parameters<Commit>): void => void commit(...change).catch(() => undefined);

  function choiceProps(choice: NodeChoice): Parameters<typeof ChoiceField>[0] {
    const onChoose = (option: string): void =>
      perform(
        (latest) =>
          listNodeChoices(latest, name)
            .find(({ label }) => label === choice.label)
            ?.options.find(({ label }) => label === option)
            ?.choose() ?? latest,
        `${choice.label} set to ${option}`,
      );
    return { choice, onChoose };
  }

  const setField = ({ label }: NodeField, text: string): Promise<void> =>
    commit(
      (latest) =>
        listNodeFields(latest, name, defaults)
          .find((field) => field.label === label)
          ?.set(text) ?? latest,
      `${label} set to ${text}`,
    );

  async function rename(text: string): Promise<void> {
    await commit((latest) => withName(latest, name, text), `renamed to ${text}`);
    onUnfold(text.trim());
  }

  const time = fields.find(({ isInRow }) => isInRow);
  const [model, work] = choices.filter(({ isInRow }) => isInRow);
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
      {work && (
        <div className="role-line">
          <span aria-hidden>{work.label}</span>
          <ChoiceSelect owner={name} className="role-work" {...choiceProps(work)} />
        </div>
      )}
      {name !== START && !node.instant && <RateLines workflow={workflow} name={name} commit={commit} />}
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
          {fields.map(
            (field) =>
              !field.isInRow && (
                <NumberField key={field.label} field={field} onCommit={(text) => setField(field, text)} />
              ),
          )}
          {choices.map(
            (choice) => !choice.isInRow && <ChoiceField key={choice.label} {...choiceProps(choice)} />,
          )}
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
