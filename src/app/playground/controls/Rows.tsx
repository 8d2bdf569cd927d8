/** The rows that a document declares. */
import { type ReactNode, useEffect, useId } from 'react';
import type { Row, RowOption } from '../../../content/schema/display.ts';
import { buildsDesign } from '../../../content/schema/rows.ts';
import { PRESETS } from '../../../content/schema/rows.ts';
import { findOption } from '../../../document/rows.ts';
import { Select } from '../../common/controls/Select.tsx';
import { showError } from '../../common/store/errors.ts';
import { useController, useStateWithoutDrag } from '../context.ts';
import { chooseOption } from '../store/rowOptions.ts';
import { currentSettings } from '../store/state.ts';
import { LimitSwitch } from './Switches.tsx';
import { anchorOfRow } from './TryContent.tsx';
import './presetMenu.css';

const CUSTOM = { value: -1, label: 'Custom' };

interface RowProps<Option> {
  path: string;
  label: string;
  options: readonly Option[];
  chosen?: Option;
  onChoose(option: Option): Promise<void>;
  children?: ReactNode;
}

/** A few options side by side, under their label. */
export function ButtonRow<Option extends Pick<RowOption, 'label' | 'help'> & { icon?: ReactNode }>({
  path,
  label,
  options,
  chosen,
  onChoose,
  children,
}: RowProps<Option>): ReactNode {
  const labelId = useId();
  return (
    <div className="button-row" data-path={path}>
      <span id={labelId} className="button-row-label" style={{ anchorName: anchorOfRow(path) }}>
        {label}
        {!chosen && <span className="muted"> · custom</span>}
      </span>
      <div className="segments" role="group" aria-labelledby={labelId}>
        {options.map((option) => (
          <button
            key={option.label}
            type="button"
            title={option.help}
            aria-pressed={option === chosen}
            onClick={() => option !== chosen && onChoose(option).catch(showError)}
          >
            {option.icon}
            {option.label}
          </button>
        ))}
      </div>
      {children}
    </div>
  );
}

function MenuRow({ path, label, options, chosen, onChoose }: RowProps<RowOption>): ReactNode {
  const entries = options.map((option, value) => ({ label: option.label, value }));
  return (
    <label className="preset-menu" data-path={path}>
      <span>{label}</span>
      <Select
        value={chosen ? options.indexOf(chosen) : CUSTOM.value}
        options={chosen ? entries : [...entries, CUSTOM]}
        onChange={(index) => index !== CUSTOM.value && onChoose(options[index]).catch(showError)}
      />
    </label>
  );
}

export function RowControl({ row }: { row: Row }): ReactNode {
  const controller = useController();
  const state = useStateWithoutDrag();
  const { scenario, commands, display } = state.document;
  const isReady = state.session !== null && buildsDesign(display);
  useEffect(() => {
    if (!isReady) return undefined;
    const outdated = new AbortController();
    // Without its prepared runs, a row only responds later.
    import('../store/readyOptions.ts')
      .then(({ prepareOptions }) => prepareOptions(controller, row, outdated.signal))
      .catch(() => undefined);
    return () => outdated.abort();
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- other settings or commands need other runs
  }, [controller, row, isReady, scenario, commands]);
  const Control = row.id === PRESETS ? MenuRow : ButtonRow<RowOption>;
  return (
    <Control
      path={row.id}
      label={row.label}
      options={row.options}
      chosen={findOption(state.catalog, currentSettings(state), row)}
      onChoose={(option) => chooseOption(controller, row, option)}
    >
      {row.limit && <LimitSwitch limit={row.limit} />}
    </Control>
  );
}
