/** The settings that the selected run has for itself. */
import type { ReactNode } from 'react';
import { owns } from '../../../document/ownSettings.ts';
import { modulesOf, parametersOf } from '../../../document/parameters.ts';
import { leadingControls } from '../../../document/presentation.ts';
import { locateControl, locateSetting } from '../../../document/selectedRun.ts';
import { useRunStyle } from '../../views/drawing/useRunStyle.ts';
import { useController, useRunLabels, useStateWithoutDrag } from '../context.ts';
import { selectRun } from '../store/pinning.ts';
import { type PlaygroundState, readSetting, type RunParameter, settingsOfRun } from '../store/state.ts';
import { ParameterField } from './ParameterField.tsx';
import './editedRun.css';

const MAX_OWN_CONTROLS = 2;

/** The parameters that set a run apart, and then the leading ones of its own modules, unless a `main` control has them. */
function listOwnParameters(state: PlaygroundState, run: number, main: readonly string[]): RunParameter[] {
  const { catalog } = state;
  const document = state.draft ?? state.document;
  const design = document.pinned[run - 1];
  const modules = modulesOf(catalog, settingsOfRun(state, run));
  const paths = [
    ...modules.flatMap(parametersOf).flatMap(({ path }) => (owns(design, path) ? path : [])),
    ...modules.flatMap((module) => leadingControls(module, MAX_OWN_CONTROLS)),
  ];
  const shown = main.map((path) => locateControl(catalog, document, path));
  return [...new Set(paths)]
    .filter((path) => locateSetting(catalog, document, { run, path }).run === run)
    .filter((path) => !shown.some((one) => one.run === run && one.path === path))
    .flatMap((path) => readSetting(state, { run, path }) ?? [])
    .slice(0, MAX_OWN_CONTROLS);
}

/** Without the paths of the `main` controls, it is only the heading of All parameters. */
export function EditedRun({ run, main }: { run: number; main?: readonly string[] }): ReactNode {
  const controller = useController();
  const state = useStateWithoutDrag();
  const label = useRunLabels()[run];
  const runStyle = useRunStyle();
  const parameters = main ? listOwnParameters(state, run, main) : [];
  // A heading without controls would seem to cover the shared ones below it.
  if (main && parameters.length === 0) return null;
  return (
    <div
      className="playground-panel edited-run"
      role="group"
      aria-label={`Editing ${label}`}
      style={runStyle(run)}
    >
      <p>
        <span>
          {main ? 'Only for' : 'Editing'} <strong>{label}</strong>
        </span>
        <button type="button" className="link" onClick={() => selectRun(controller, 0)}>
          Stop editing
        </button>
      </p>
      {!main && <p className="muted">Shared settings still change all designs.</p>}
      {parameters.map((parameter) => (
        <ParameterField key={parameter.path} {...parameter} />
      ))}
    </div>
  );
}
