import { type ReactNode, useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import { errorText } from '../../../engine/contract/values.ts';
import { START, type Workflow } from '../../../engine/contract/workflow.ts';
import { DraftInput } from '../../common/controls/DraftInput.tsx';
import { Picker } from '../../common/controls/Picker.tsx';
import { announce } from '../../common/store/announce.ts';
import type { NodeEditorProps } from '../../views/environment/editorProps.ts';
import { useController } from '../context.ts';
import { listNodeFields, type NodeField } from '../store/nodeEdits.ts';
import { currentSettings } from '../store/state.ts';
import '../../views/environment/editors.css';

/** The fields of a workflow's selected node. An edit restarts the run with a custom workflow, as one undo step. */
export function NodeEditor({ scene, cells, bar, row, onSelect }: NodeEditorProps): ReactNode {
  const controller = useController();
  const [error, setError] = useState({ name: '', text: '' });
  const workflow = useMemo((): Workflow => JSON.parse(scene.source), [scene.source]);
  const failureRate = Number(currentSettings(controller.state).environment.failureRate ?? 0);
  const options = [{ name: START }, ...scene.nodes]
    .map(({ name }, index) => ({ value: index - 1, label: name }))
    .filter(({ label }) => listNodeFields(workflow, label, failureRate).length > 0);
  const selected = options.find(({ value }) => value === row) ?? options[0];
  const name = selected.label;
  const outline = cells.find((cell) => cell.row === selected.value)?.rect;

  async function commit({ label }: NodeField, index: number, text: string): Promise<void> {
    const settings = currentSettings(controller.state);
    const { pattern, graph } = settings.environment;
    // An edit that is still restarting the run is in the settings, but not yet in the scene.
    const latest: Workflow = pattern === 'custom' && graph ? JSON.parse(String(graph)) : workflow;
    try {
      const edited = listNodeFields(latest, name, failureRate)[index].set(text);
      const environment = { ...settings.environment, pattern: 'custom', graph: JSON.stringify(edited) };
      await controller.restart({ ...settings, environment });
      setError({ name, text: '' });
      announce(`${name}: ${label} set to ${text}.`);
    } catch (problem) {
      setError({ name, text: errorText(problem) });
      throw problem;
    }
  }

  const problem = error.name === name && error.text;
  const fields = (
    <fieldset className="node-editor" aria-label="Node">
      <Picker label="Node" value={selected.value} options={options} onChange={onSelect} />
      {listNodeFields(workflow, name, failureRate).map((field, index) => (
        <div key={`${name} ${index}`} className="node-field">
          <span aria-hidden>
            {field.label} {field.isAssumed && <em>Assumed</em>}
          </span>
          <DraftInput
            name={`${field.label}${field.isAssumed ? ' (assumed)' : ''}`}
            className="input"
            text={field.text}
            onCommit={(text) => commit(field, index, text)}
          />{' '}
          <span className="muted">{field.suffix}</span>
        </div>
      ))}
      <p className={problem ? 'control-error' : 'muted'}>
        {problem || 'Select a node, type a number and press Enter.'}
      </p>
    </fieldset>
  );
  return (
    <>
      {createPortal(fields, bar)}
      {outline && (
        <div
          className="selected-node"
          style={{ left: outline.x, top: outline.y, width: outline.width, height: outline.height }}
        />
      )}
    </>
  );
}
