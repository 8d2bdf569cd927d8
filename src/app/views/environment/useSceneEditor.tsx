import { type ReactNode, useState } from 'react';
import type { Scene } from '../../../engine/contract/scene.ts';
import type { EditableCell, HitArea } from './draw/panel.ts';
import { focusMainView } from '../../common/focus.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { ViewAction } from '../../common/ViewMenuItems.tsx';
import type { EditorProps, SceneEditors } from './editorProps.ts';

interface SceneEditor {
  /** The scene that is being edited. */
  edited?: Pick<Scene, 'kind' | 'label'>;
  /** Call it after each paint. `scale` is the number of CSS pixels per drawing unit. */
  track(areas: readonly HitArea[], scale: number): void;
  /** Whether picking the area selects a node for editing. */
  canPick(area?: HitArea): boolean;
  pick(area?: HitArea): void;
  /** Opens the editor. */
  button: ReactNode;
  /** Goes above the picture. */
  bar: ReactNode;
  /** Goes over the picture. */
  overlay: ReactNode;
}

/** The edited scene as it was last painted. `key` changes when the editor needs to render again. */
type Drawn = Pick<EditorProps<EditableCell['scene']>, 'scene' | 'cells'> & { key: string };

function isEditable(scene: Scene): boolean {
  if (scene.kind === 'grid') return scene.placeable.length > 0;
  return scene.kind === 'matrix' && scene.settings !== undefined;
}

const BUTTON_LABELS: Partial<Record<Scene['kind'], string>> = {
  grid: 'Edit map',
  matrix: 'Edit matrix',
};

const editedContents = (scene: Drawn['scene']): unknown =>
  scene.kind === 'grid' ? scene.cells.join() : scene.settings;

/** The edit mode for the first of `scenes` that declares itself editable. */
export function useSceneEditor(editors: SceneEditors | undefined, scenes: readonly Scene[]): SceneEditor {
  const [isOpen, setOpen] = useState(false);
  const [bar, setBar] = useState<HTMLElement | null>(null);
  const [drawn, setDrawn] = useState<Drawn | null>(null);
  const editable = scenes.find(isEditable);
  const isEditing = isOpen && editable !== undefined;

  function track(areas: readonly HitArea[], scale: number): void {
    const scene = isEditing ? areas.find(({ editable }) => editable)?.editable?.scene : undefined;
    if (!scene) return drawn ? setDrawn(null) : undefined;
    const cells = areas.flatMap(({ editable, rect: { x, y, width, height } }) => {
      const rect = { x: x * scale, y: y * scale, width: width * scale, height: height * scale };
      return editable?.scene === scene ? [{ row: editable.row, column: editable.column, rect }] : [];
    });
    // A scene is new in every frame, but the editor needs only its layout and what can be edited.
    const key = JSON.stringify([cells[0], cells.at(-1), editedContents(scene)]);
    if (key !== drawn?.key) setDrawn({ scene, cells, key });
  }

  function onClose(): void {
    setOpen(false);
    focusMainView();
  }

  function renderOverlay(): ReactNode {
    if (!editors || !isEditing || !drawn || !bar) return null;
    const { scene, cells } = drawn;
    return scene.kind === 'grid' ? (
      <Lazy key="grid" load={editors.loadGrid} props={{ scene, cells, bar, onClose }} />
    ) : (
      <Lazy key="matrix" load={editors.loadMatrix} props={{ scene, cells, bar, onClose }} />
    );
  }

  const canPick = (area?: HitArea): boolean =>
    editors !== undefined && scenes.length > 0 && area?.node !== undefined;

  const label = editable && BUTTON_LABELS[editable.kind];
  return {
    edited: isEditing ? editable : undefined,
    track,
    canPick,
    pick(area) {
      if (area?.node !== undefined) editors?.openNode(area.node);
    },
    button: label && !isEditing && (
      <ViewAction className="viz-button" label={label} onSelect={() => setOpen(true)} />
    ),
    bar: isEditing && (
      <div className="scene-editor">
        <div ref={setBar} className="scene-editor-bar" />
        <button type="button" className="button primary" onClick={onClose}>
          Done editing
        </button>
      </div>
    ),
    overlay: renderOverlay(),
  };
}
