import { type ReactNode, useEffect, useMemo } from 'react';
import type { MeasuredData } from '../../../content/schema/document.ts';
import { chooseReading } from '../../../input/measurements/choose.ts';
import { askAboutCorrection, findCorrection } from '../../../input/measurements/corrections.ts';
import { numericColumns, type Reading } from '../../../input/measurements/table.ts';
import { Picker } from '../../common/controls/Picker.tsx';
import { Menu } from '../../common/Menu.tsx';
import { MenuItem } from '../../common/MenuItems.tsx';
import { showError } from '../../common/store/errors.ts';
import { isTableDocument } from '../../../document/links/measuredData.ts';
import type { PlaygroundController } from '../store/controller.ts';
import { useController } from '../context.ts';
import { measuredGroups } from './measured.ts';
import { MeasuredPreview } from './MeasuredPreview.tsx';
import { askReading, withdrawQuestion } from './store/askReading.ts';
import { kindOptions, optionLabels } from './store/readingLabels.ts';

const MAX_LISTED_GROUPS = 500;

/** Recorded runs have no columns to choose, and so no row of controls. */
export function RemoveRecordedRuns(): ReactNode {
  const controller = useController();
  return (
    <MenuItem label="Remove recorded runs" onSelect={() => controller.setView({ measured: undefined })} />
  );
}

/** A table that is an item of its own stays in Your work, and the simulation goes on as another document. */
function removeData(controller: PlaygroundController): void {
  const { document } = controller.state;
  if (!isTableDocument(document)) return controller.setView({ measured: undefined });
  const scenario = { ...document.scenario, title: undefined };
  const view = { ...document.view, measured: undefined, title: undefined, about: undefined };
  const report = { lines: [`${document.view.measured?.name} is still in Your work.`] };
  controller.open({ ...document, scenario, view }, { play: false, report }).catch(showError);
}

const toOption = (name: string): { value: string; label: string } => ({ value: name, label: name });

/** No grouping, the current and the guessed combination, and each column that is not plotted. */
function groupOptions(data: MeasuredData): { value: string[]; label: string }[] {
  const { x, y, kind, columns, group = [] } = data;
  const guessed = chooseReading(data, { x, y, kind }).reading.group ?? [];
  const others = columns.filter((name) => name !== x && name !== y).map((name) => [name]);
  const choices = new Map([[], group, guessed, ...others].map((names) => [names.join(' and '), names]));
  return [...choices].map(([label, value]) => ({ value, label: label || 'Table (all rows)' }));
}

/** Chooses the columns of measured data, and whether the simulation is shown with it. */
export function MeasuredControls({ data }: { data: MeasuredData }): ReactNode {
  const controller = useController();
  const change = (patch: Partial<MeasuredData>): void =>
    controller.setView({ measured: { ...data, ...patch } });
  const { x, y, kind } = data;
  // Which rows are repeats depends on both columns, so a change of either guesses the groups again.
  function choose(given: Partial<Reading>): void {
    const { reading, question } = chooseReading(data, given);
    if (question) return askReading(data.name, question, (answer) => choose({ ...given, ...answer }));
    const correction = findCorrection(data, reading);
    // Recorded runs that broke off are left out on purpose, and a correction that the menu lists was declined.
    if (!correction || data.breakdowns || data.columns.includes(correction.name)) return change(reading);
    askReading(data.name, askAboutCorrection(correction, reading.y), (answer) =>
      change({ ...correction.table, ...reading, ...answer }),
    );
  }
  // An answer would otherwise bring back the table that the question was about.
  useEffect(() => withdrawQuestion, [data]);
  const columns = numericColumns(data).map(toOption);
  const groupings = useMemo(() => groupOptions(data), [data]);
  const { groups, chosen } = useMemo(() => measuredGroups(data), [data]);
  // Grouping is offered only if it is in use, or if a size occurs twice. A Map of the pairs has each size once.
  const repeatsSizes = groups.length > 1 || groups.some(({ pairs }) => new Map(pairs).size < pairs.length);
  return (
    <div
      className="scaling-controls measured-controls"
      role="group"
      aria-label={`Measured data: ${data.name}`}
    >
      <Picker
        inline
        label={optionLabels.x}
        value={x}
        options={columns}
        onChange={(x) => choose({ x, y, kind })}
      />
      <Picker inline label={optionLabels.y} value={y} options={columns} onChange={(y) => choose({ x, y })} />
      <Picker
        inline
        label={optionLabels.kind}
        value={kind}
        options={kindOptions}
        onChange={(kind) => change({ kind })}
      />
      {repeatsSizes && groupings.length > 1 && (
        <Picker
          inline
          label={optionLabels.group}
          value={data.group ?? []}
          options={groupings}
          onChange={(group) => change({ group })}
        />
      )}
      {groups.length > 1 && (
        <Picker
          inline
          label="Curve"
          value={groups[chosen].name}
          options={groups.slice(0, MAX_LISTED_GROUPS).map(({ name }) => toOption(name))}
          onChange={(curve) => change({ curve })}
        />
      )}
      <Menu label="Preview" className="link">
        <MeasuredPreview data={data} />
      </Menu>
      <label>
        <input
          type="checkbox"
          checked={!data.alone}
          onChange={({ target }) => change({ alone: !target.checked })}
        />{' '}
        Show the simulation too
      </label>
      <button type="button" className="link" onClick={() => removeData(controller)}>
        Remove data
      </button>
    </div>
  );
}
