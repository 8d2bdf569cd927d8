import { SlidersHorizontal, Undo2 } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { Value } from '../../engine/contract/params.ts';
import { formatTick } from '../../analysis/studies/sweep/format.ts';
import { settingNote } from '../../content/questions/counterparts.ts';
import type { Parameter, ParameterOption } from '../../content/questions/question.ts';
import { acceptedOptions, designsAt, selectedDesign } from '../../content/questions/setting.ts';
import { describeChanges, withoutChange } from './store/changes.ts';
import { Picker } from '../common/controls/Picker.tsx';
import { PresetSlider } from '../common/controls/PresetSlider.tsx';
import { SeedField } from '../views/transport/SeedField.tsx';
import { seedOf } from './store/model.ts';
import { useQuestion } from './context.ts';
import { MoreParameters } from './MoreParameters.tsx';
import { useIsNarrow } from './QuestionFrame.tsx';
import { useOwnPageId } from './QuestionLinks.tsx';

const CUSTOM: ParameterOption = { value: 'custom', label: 'Custom' };

/** A yes-or-no question that follows the reader's guess. Either answer sets a parameter so that the page shows the result. */
function FollowUp(): ReactNode {
  const [{ question, setting }, model] = useQuestion();
  const [answer, setAnswer] = useState('');
  const { followUp } = question.guess;
  if (!followUp) return null;
  // If the parameter has that value before the reader has answered, the page already shows the result.
  const isGivenAway = !answer && setting.values[followUp.parameter] === followUp.value;
  if (isGivenAway) return null;
  const choose = (choice: string): void => {
    setAnswer(choice);
    model.setParameter(followUp.parameter, followUp.value);
  };
  return (
    <div className="question-follow-up" role="group" aria-label="Follow-up question">
      <p>{followUp.prompt}</p>
      {['Yes', 'No'].map((choice) => (
        <button
          key={choice}
          type="button"
          className="button"
          aria-pressed={choice === answer}
          onClick={() => choose(choice)}
        >
          {choice}
        </button>
      ))}
    </div>
  );
}

/** The parameters that the reader has changed under All parameters, each with an Undo button. */
function ChangeList(): ReactNode {
  const [{ question, setting, catalog }, model] = useQuestion();
  const changes = describeChanges(catalog, question, setting.changes ?? {});
  return (
    changes.length > 0 && (
      <ul className="question-changes" aria-label="Your changes">
        {changes.map(({ path, label }) => (
          <li key={path}>
            {label}
            <button
              type="button"
              className="icon-button"
              title="Undo"
              aria-label={`Undo ${label}`}
              onClick={() => void model.editChanges((all) => withoutChange(all, path))}
            >
              <Undo2 />
            </button>
          </li>
        ))}
      </ul>
    )
  );
}

function sortStops(options: readonly ParameterOption[], { order }: Parameter): ParameterOption[] {
  const rank = ({ value }: ParameterOption): number =>
    order === 'zeroLast' && value === 0 ? Infinity : Number(value);
  return options.toSorted((a, b) => (order === 'descending' ? -1 : 1) * (rank(a) - rank(b)));
}

/** Adds a stop for the reader's own value, between its neighbours. */
function withCustomStop(stops: readonly ParameterOption[], value: Value): ParameterOption[] {
  // The values of the stops may ascend or descend.
  const direction = Math.sign(Number(stops[1].value) - Number(stops[0].value));
  const next = stops.findIndex((stop) => direction * (Number(stop.value) - Number(value)) > 0);
  return stops.toSpliced(next < 0 ? stops.length : next, 0, CUSTOM);
}

/** A number gets a slider, as in the Playground. Anything else gets a drop-down. */
function PresetControl({ parameter }: { parameter: Parameter }): ReactNode {
  const [{ setting }, model] = useQuestion();
  // A value that the reader has set under All parameters overrides the preset.
  const custom = setting.changes?.[parameter.path];
  const value = custom === undefined ? setting.values[parameter.id] : CUSTOM.value;
  // A value that is accepted but not offered is listed only while it is the current one.
  const presets = acceptedOptions(parameter).filter(
    (option) => parameter.options.includes(option) || option.value === value,
  );
  const control = {
    label: parameter.label,
    value,
    onChange: (next: Value) => next !== CUSTOM.value && model.setParameter(parameter.id, next),
  };
  const suitsSlider = presets.length >= 2 && presets.every((option) => typeof option.value === 'number');
  if (!suitsSlider)
    return <Picker {...control} options={custom === undefined ? presets : [...presets, CUSTOM]} />;
  const stops = sortStops(presets, parameter);
  return <PresetSlider {...control} options={custom === undefined ? stops : withCustomStop(stops, custom)} />;
}

/** A button that reveals the seed and the rest of the scenario's parameters. */
function AllParameters({ children }: { children: ReactNode }): ReactNode {
  const [{ panel }, model] = useQuestion();
  const isOpen = panel === 'change';
  return (
    <>
      <div className="playground-actions">
        <button
          type="button"
          className="button playground-all"
          aria-expanded={isOpen}
          onClick={() => model.update({ panel: isOpen ? null : 'change' })}
        >
          <SlidersHorizontal /> All parameters
        </button>
        {children}
      </div>
      {isOpen && (
        <>
          <SeedField
            seed={seedOf(model.state)}
            onSeed={(seed) => model.update({ seed, commands: [], designActions: [] })}
          />
          <MoreParameters />
        </>
      )}
    </>
  );
}

/** A question's controls, or only those that `controls` names. `children` stand beside All parameters. */
export function Sidebar({
  controls,
  children,
}: {
  controls?: readonly string[];
  children: ReactNode;
}): ReactNode {
  const [{ question, setting }, model] = useQuestion();
  const { axis, parameters } = question;
  const note = useOwnPageId() !== null && settingNote(question, setting);
  const isNarrow = useIsNarrow();
  const shows = (...names: string[]) => !controls || names.some((name) => controls.includes(name));
  return (
    <>
      <div className="playground-panel">
        {parameters
          .filter(({ id, path }) => shows(id, path))
          .map((parameter) => (
            <PresetControl key={parameter.id} parameter={parameter} />
          ))}
        {shows(axis.path) && (
          <PresetSlider
            label={axis.label}
            value={setting.at}
            options={axis.values.map((value) => ({ value, label: formatTick(axis, value) }))}
            onChange={(at) => model.select({ at })}
          />
        )}
        {shows('design') && (
          <Picker
            label="Design"
            value={selectedDesign(question, setting).id}
            options={designsAt(question, setting.at).map(({ id, label }) => ({ value: id, label }))}
            onChange={(design) => model.select({ design })}
          />
        )}
      </div>
      {!controls && (
        <>
          <ChangeList />
          {note && !isNarrow && <p className="question-note muted">{note}</p>}
          <FollowUp />
          <AllParameters>{children}</AllParameters>
        </>
      )}
    </>
  );
}
