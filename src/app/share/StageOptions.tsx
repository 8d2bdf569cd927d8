import type { ReactNode } from 'react';
import type { Stage } from '../../teaching/lessons/lesson.ts';
import { type StageChoices, stageChoices } from './store/choices.ts';
import { capitalize, formatQuantity } from '../common/format.ts';
import { Checkbox } from './Checkbox.tsx';
import { useCatalog } from './useCatalog.ts';
import './share.css';

interface StageOptionsProps {
  stage: Stage;
  /** A simulated time at which the Playground can be made to open. */
  time?: number;
  onChange(patch: Stage): void;
}

interface ControlListProps {
  choices: StageChoices;
  shown: readonly string[];
  onChange(shown: string[]): void;
}

/** Checkboxes for the main and the chosen controls, and a list of all others. */
function ControlList({ choices: { controls, suggested }, shown, onChange }: ControlListProps): ReactNode {
  const listed = [...new Set([...suggested, ...shown])];
  const others = controls.filter(({ id }) => !listed.includes(id));
  return (
    <>
      {listed.map((id) => (
        <Checkbox
          key={id}
          label={controls.find((control) => control.id === id)?.label ?? id}
          checked={shown.includes(id)}
          onChange={(checked) => onChange(checked ? [...shown, id] : shown.filter((other) => other !== id))}
        />
      ))}
      {others.length > 0 && (
        <select
          className="select"
          aria-label="Add a control"
          value=""
          onChange={(event) => onChange([...shown, event.target.value])}
        >
          <option value="">Add a control</option>
          {[...new Set(others.map(({ group }) => group))].map((group) => (
            <optgroup key={group} label={group}>
              {others
                .filter((control) => control.group === group)
                .map(({ id, label }) => (
                  <option key={id} value={id}>
                    {label}
                  </option>
                ))}
            </optgroup>
          ))}
        </select>
      )}
    </>
  );
}

/** Chooses the views and controls that a link, an embed or a lesson step shows. */
export function StageOptions({ stage, time = 0, onChange }: StageOptionsProps): ReactNode {
  const catalog = useCatalog();
  const choices = catalog && stageChoices(stage, catalog);
  if (!choices) return null;
  // A stage without `views` or `controls` shows all of them. It has a `playground` unless it shows a question.
  const { playground, controls, views = choices.views } = stage;
  const toggleView = (view: string, checked: boolean): void => {
    const next = choices.views.filter((name) => (name === view ? checked : views.includes(name)));
    onChange({ views: next.length === choices.views.length ? undefined : next });
  };
  return (
    <>
      <fieldset className="share-choices">
        <legend>Views</legend>
        {choices.views.map((view) => (
          <Checkbox
            key={view}
            label={capitalize(view)}
            checked={views.includes(view)}
            disabled={views.length === 1 && views[0] === view}
            onChange={(checked) => toggleView(view, checked)}
          />
        ))}
      </fieldset>
      <fieldset className="share-choices">
        <legend>Controls</legend>
        <Checkbox
          label="All controls"
          checked={!controls}
          onChange={(checked) => onChange({ controls: checked ? undefined : choices.suggested })}
        />
        {playground && (
          <Checkbox
            label="Crashes and cuts"
            checked={stage.actions !== false}
            onChange={(actions) => onChange({ actions })}
          />
        )}
        {controls && (
          <ControlList choices={choices} shown={controls} onChange={(next) => onChange({ controls: next })} />
        )}
      </fieldset>
      {playground && time > 0 && (
        <Checkbox
          label={`Open paused at ${formatQuantity(time, 's')}`}
          checked={playground.view.time === time}
          onChange={(checked) =>
            onChange({
              playground: { ...playground, view: { ...playground.view, time: checked ? time : undefined } },
            })
          }
        />
      )}
    </>
  );
}
