import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { placeOnDemand } from '../../../common/placeOnDemand.ts';
import type { PartEditorProps, WorkflowPart } from '../../../views/environment/editorProps.ts';
import { Settings } from './fields.tsx';
import type { NodeChoice } from './store/nodeChoices.ts';
import { type EditedWorkflow, useNodeEditor, useWorkflow } from './useNodeEditor.ts';
import './roles.css';

function concerns(part: WorkflowPart, { key, topic, target }: NodeChoice): boolean {
  if (part.kind === 'end') return key === 'ends';
  if (part.kind === 'junction') return key === 'meeting' || key === 'join';
  return target === part.target || key === 'routing' || topic === 'rejection';
}

function NodePart({
  edited,
  name,
  part,
}: {
  edited: EditedWorkflow;
  name: string;
  part: WorkflowPart;
}): ReactNode {
  const editor = useNodeEditor(edited, name);
  const choices = editor.choices.filter((choice) => concerns(part, choice));
  const fields = editor.fields.filter(
    ({ targets }) => part.kind === 'arrow' && targets?.includes(part.target),
  );
  if (choices.length + fields.length === 0) return null;
  return (
    <fieldset className="role-part">
      <legend>{name}</legend>
      <Settings editor={editor} choices={choices} fields={fields} />
      {editor.error && <p className="control-error">{editor.error}</p>}
    </fieldset>
  );
}

/** The settings of an arrow, a junction or an end, beside it in the picture. The table of roles has the same. */
export function PartEditor({ part, at, onClose }: PartEditorProps): ReactNode {
  const edited = useWorkflow();
  const anchor = useRef<HTMLSpanElement>(null);
  const panel = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    if (!anchor.current || !panel.current) return undefined;
    panel.current.togglePopover(true);
    const buttons = [...panel.current.querySelectorAll('button')];
    (buttons.find(({ ariaPressed }) => ariaPressed === 'true') ?? buttons.at(0))?.focus();
    return placeOnDemand(anchor.current, panel.current, 'right');
  }, []);
  const names = Object.keys(edited.workflow.nodes).filter((name) => name === (part.node ?? name));
  return (
    <>
      <span ref={anchor} className="role-anchor" style={{ left: at.x, top: at.y }} />
      <dialog
        ref={panel}
        className="menu role-settings"
        aria-label={`Meaning of the ${part.kind}`}
        popover="auto"
        onToggle={({ newState }) => newState === 'closed' && onClose()}
      >
        {names.map((name) => (
          <NodePart key={name} edited={edited} name={name} part={part} />
        ))}
      </dialog>
    </>
  );
}
