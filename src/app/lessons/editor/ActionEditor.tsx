import type { ReactNode } from 'react';
import { sliderOf, type Step, type StepAction } from '../../../teaching/lessons/lesson.ts';
import { MAX_AGENTS } from '../../../content/overview/systems.ts';
import { ParameterControl } from '../../common/controls/ParameterControl.tsx';
import { Slider } from '../../common/controls/Slider.tsx';
import { type Catalog, findParameter } from '../../../document/parameters.ts';
import { Checkbox } from '../../share/Checkbox.tsx';
import { stageChoices } from '../../share/store/choices.ts';
import { LineField, NumberField, SelectField, TextField } from './fields.tsx';

/** The changes that set no parameter. */
const crashes: Record<string, Pick<StepAction, 'label' | 'crash'> | undefined> = {
  agent: { label: 'Crash an agent', crash: [0] },
  leader: { label: 'Crash the leader', crash: { latest: 'elected' } },
};

interface ActionEditorProps {
  step: Step;
  action: StepAction;
  catalog: Catalog;
  /** Undefined removes the action. */
  onChange(action: StepAction | undefined): void;
}

export function OverviewSize(props: {
  label: string;
  value: number;
  onChange(agents: number): void;
}): ReactNode {
  return <Slider {...props} min={1} max={MAX_AGENTS} integer />;
}

/** What an action changes in a run, and when. */
function RunChange({ step, action, catalog, onChange }: ActionEditorProps): ReactNode {
  const { set = {}, crash } = action;
  const update = (patch: Partial<StepAction>): void => onChange({ ...action, ...patch });
  const find = (path: string) => step.playground && findParameter(catalog, step.playground.scenario, path);
  const choices = stageChoices(step, catalog)?.controls.filter(({ id }) => find(id)) ?? [];
  const parameters = Object.keys(set).flatMap((path) => find(path) ?? []);
  const crashKind = crash && ('latest' in crash ? 'leader' : 'agent');
  function choose(id: string): void {
    const parameter = find(id);
    const change = parameter ? { label: parameter.param.label, set: { [id]: parameter.value } } : crashes[id];
    update({ set: undefined, crash: undefined, live: undefined, holdsFrom: undefined, ...change });
  }
  return (
    <>
      <SelectField label="Change" value={crashKind ?? parameters.at(0)?.path} onChange={choose}>
        {choices.map(({ id, label, group }) => (
          <option key={id} value={id}>
            {group}: {label}
          </option>
        ))}
        {Object.entries(crashes).map(([id, change]) => (
          <option key={id} value={id}>
            {change?.label}
          </option>
        ))}
      </SelectField>
      {parameters.map(({ path, param }) => (
        <ParameterControl
          key={path}
          param={param}
          value={set[path]}
          onChange={(value) => update({ set: { ...set, [path]: value } })}
        />
      ))}
      {crash && !('latest' in crash) && (
        <NumberField label="Agent" value={crash[0]} onChange={(agent = 0) => update({ crash: [agent] })} />
      )}
      {!crash && parameters.every(({ param }) => param.live) && (
        <Checkbox
          label="Change it in mid-run instead of replaying"
          checked={action.live === true}
          onChange={(live) => update({ live })}
        />
      )}
      <NumberField
        label={`${crash || action.live ? 'No earlier than' : 'Replay from'} (simulated seconds)`}
        value={action.from}
        onChange={(from) => update({ from })}
      />
      <NumberField
        label="The effect shows after (simulated seconds)"
        value={action.after}
        onChange={(after) => update({ after })}
      />
    </>
  );
}

/** The form for a step's action: the change, its label and the closing sentence. */
export function ActionEditor(props: ActionEditorProps): ReactNode {
  const { step, action, onChange } = props;
  const update = (patch: Partial<StepAction>): void => onChange({ ...action, ...patch });
  return (
    <fieldset className="share-form lesson-editor-box">
      <legend>Action</legend>
      <p className="muted">Next performs it if the reader has not.</p>
      {step.overview ? (
        <OverviewSize
          label="Agents afterwards"
          value={Number(action.set?.agents)}
          onChange={(agents) => update({ set: { agents } })}
        />
      ) : (
        <RunChange {...props} />
      )}
      <LineField label="Action label" value={action.label} onChange={(label) => update({ label })} />
      <TextField
        label="Closing sentence"
        value={action.outcome}
        onChange={(outcome) => update({ outcome })}
      />
      {sliderOf(action) && (
        <NumberField
          label="It is already true from this value on"
          value={action.holdsFrom}
          onChange={(holdsFrom) => update({ holdsFrom })}
        />
      )}
      <div className="share-row">
        <button type="button" className="button" onClick={() => onChange(undefined)}>
          Remove action
        </button>
      </div>
    </fieldset>
  );
}
