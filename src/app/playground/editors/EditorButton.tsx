import { Pencil } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Family } from '../../../document/family.ts';
import { comparedPicture } from '../../../document/presentation.ts';
import { describeEditor, editorRequest, isEditable } from '../../views/environment/store/editableScene.ts';
import { useController, useOptionalSession } from '../context.ts';
import type { PlaygroundController } from '../store/controller.ts';
import { startEditing } from './network/store/editMode.ts';

/** Opens the editor of the current run's map or matrix, after showing its picture. */
function editScene(controller: PlaygroundController): void {
  const { catalog, document } = controller.state;
  const { main, alone } = document.view;
  const isShown = main === 'compare' && !alone && comparedPicture(catalog, document) === 'environment';
  if (!isShown) controller.setView({ main: 'environment' });
  editorRequest.setState(true);
}

/** Opens the editor of a family's module, if it has one: the network's for a topology, or that of a map or matrix. */
export function EditorButton({ family, onOpen }: { family: Family; onOpen(): void }): ReactNode {
  const controller = useController();
  const data = useOptionalSession()?.data;
  const sceneLabel = useStore(controller.clock.status, ({ time }) => {
    const scene = family === 'environment' ? data?.scenesAt(time).find(isEditable) : undefined;
    return scene && describeEditor(scene).label;
  });
  const [label, open] = family === 'topology' ? ['Edit network', startEditing] : [sceneLabel, editScene];
  function onClick(): void {
    onOpen();
    open(controller);
  }
  return (
    label && (
      <button type="button" className="button" onClick={onClick}>
        <Pencil /> {label}
      </button>
    )
  );
}
