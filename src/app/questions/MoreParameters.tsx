import { type ReactNode, useState } from 'react';
import { cacheKey } from '../../content/documents/longTexts.ts';
import type { Question } from '../../content/questions/question.ts';
import { Picker } from '../common/controls/Picker.tsx';
import { useAsync } from '../common/useAsync.ts';
import { useQuestion } from './context.ts';
import { editableParameters } from './store/previews.ts';
import { isNumeric } from '../views/sweep/store/parameters.ts';
import { ParameterControl } from '../common/controls/ParameterControl.tsx';
import { EffectPreview } from './EffectPreview.tsx';
import { addableDesigns } from './store/scenarios.ts';

/** Adds a catalog module to the compared designs, where the designs are modules of one family. */
function AddDesign(): ReactNode {
  const [{ question, setting }, model] = useQuestion();
  const original: Question = {
    ...question,
    addedDesign: undefined,
    designs: question.designs.filter(({ id }) => id !== question.addedDesign),
  };
  // For each module that can be added, a copy of the question whose last design is that module.
  const { value: extended = [] } = useAsync(cacheKey([setting.values, setting.changes]), () =>
    addableDesigns(original, setting),
  );
  if (extended.length === 0) return null;
  const options = extended
    .flatMap(({ designs }) => designs.slice(-1))
    .map(({ id, label }) => ({ value: id, label }));
  const choose = (id: string): void =>
    model.update({
      question: extended.find(({ addedDesign }) => addedDesign === id) ?? original,
      setting: { ...setting, design: id || original.designs[0].id },
      previous: null,
      commands: [],
    });
  return (
    <Picker
      label="Also compare"
      value={question.addedDesign ?? ''}
      options={[{ value: '', label: 'None' }, ...options]}
      onChange={choose}
    />
  );
}

/** Every other parameter of the selected scenario. The slider under the pointer or focus previews its effect. */
export function MoreParameters(): ReactNode {
  const [{ setting }, model] = useQuestion();
  const { value: parameters, error } = useAsync(cacheKey(setting), () => editableParameters(model));
  const [filter, setFilter] = useState('');
  const [active, setActive] = useState('');
  if (!parameters) return <p className="muted">{error ?? 'Loading…'}</p>;
  const shown = parameters.filter(({ group, param }) =>
    `${group} ${param.label} ${param.words ?? ''}`.toLowerCase().includes(filter.trim().toLowerCase()),
  );
  return (
    <>
      <AddDesign />
      <input
        type="search"
        className="input"
        aria-label="Find a parameter"
        placeholder="Find a parameter"
        value={filter}
        onChange={(event) => setFilter(event.target.value)}
      />
      <p className="muted">Hover over or focus a slider to preview its effect on the metric.</p>
      {shown.length === 0 && (
        <p className="muted">No parameter matches. To replace a module, use Open in Playground.</p>
      )}
      {shown.map((parameter, index) => {
        const { path, group, param, value } = parameter;
        return (
          <div key={path} onFocus={() => setActive(path)} onPointerEnter={() => setActive(path)}>
            {group !== shown[index - 1]?.group && <h2>{group}</h2>}
            <ParameterControl
              param={param}
              value={setting.changes?.[path] ?? value}
              commitOnRelease
              onChange={(next) => model.editChanges((changes) => ({ ...changes, [path]: next }))}
            />
            {isNumeric(parameter) && <EffectPreview parameter={parameter} isActive={path === active} />}
          </div>
        );
      })}
    </>
  );
}
