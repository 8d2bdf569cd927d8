import { type ReactNode, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Scene } from '../../../engine/contract/scene.ts';
import type { EditableCell, HitArea } from './draw/panel.ts';
import { focusMainView } from '../../common/focus.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { ViewAction } from '../../common/ViewMenuItems.tsx';
import type { Point } from '../drawing/draw/surface.ts';
import type { EditorProps, PartEditorProps, SceneEditors } from './editorProps.ts';
import { describeEditor, editorRequest, isEditable } from './store/editableScene.ts';

interface SceneEditor {
  /** The scene that is being edited. */
  edited?: Pick<Scene, 'kind' | 'label'>;
  /** Call it after each paint. `scale` is the number of CSS pixels per drawing unit. */
  track(areas: readonly HitArea[], scale: number): void;
  /** Whether picking the area opens a workflow's node or part for editing. */
  canPick(area?: HitArea): boolean;
  /** `at` is in the drawing's units. */
  pick(area: HitArea | undefined, at: Point): void;
  /** Whether a part's editor is open. */
  isOnPart: boolean;
  /** Opens the editor. */
  button: ReactNode;
  /** Goes above the picture. */
  bar: ReactNode;
  /** Goes over the picture. */
  overlay: ReactNode;
}

/** The edited scene as it was last painted. `key` changes when the editor needs to render again. */
type Drawn = Pick<EditorProps<EditableCell['scene']>, 'scene' | 'cells'> & { key: string };

const editedContents = (scene: Drawn['scene']): unknown =>
  scene.kind === 'grid' ? scene.cells.join() : scene.settings;

/** The edit mode for the first of `scenes` that declares itself editable. */
export function useSceneEditor(editors: SceneEditors | undefined, scenes: readonly Scene[]): SceneEditor {
  const [isOpen, setOpen] = useState(false);
  const [bar, setBar] = useState<HTMLElement | null>(null);
  const [drawn, setDrawn] = useState<Drawn | null>(null);
  const [picked, setPicked] = useState<Omit<PartEditorProps, 'onClose'>>();
  const drawnScale = useRef(1);
  const editable = scenes.find(isEditable);
  const isEditing = isOpen && editable !== undefined;
  const isRequested = useStore(editorRequest) && editable !== undefined;
  if (isRequested && !isOpen) setOpen(true);
  useEffect(() => {
    if (isRequested) editorRequest.setState(false);
  }, [isRequested]);

  function track(areas: readonly HitArea[], scale: number): void {
    drawnScale.current = scale;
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
    if (editors && picked) {
      // The click that closes one part's editor may already have picked another.
      const close = (): void => setPicked((latest) => (latest === picked ? undefined : latest));
      return (
        <Lazy
          key={JSON.stringify(picked)}
          load={editors.loadPart}
          props={{ ...picked, onClose: close }}
          placeholder={null}
        />
      );
    }
    if (!editors || !isEditing || !drawn || !bar) return null;
    const { scene, cells } = drawn;
    return scene.kind === 'grid' ? (
      <Lazy key="grid" load={editors.loadGrid} props={{ scene, cells, bar, onClose }} />
    ) : (
      <Lazy key="matrix" load={editors.loadMatrix} props={{ scene, cells, bar, onClose }} />
    );
  }

  const canPick = (area?: HitArea): boolean =>
    editors !== undefined && scenes.length > 0 && (area?.node ?? area?.part) !== undefined;

  return {
    edited: isEditing ? editable : undefined,
    track,
    canPick,
    isOnPart: picked !== undefined,
    pick(area, { x, y }) {
      const scale = drawnScale.current;
      if (area?.part) setPicked({ part: area.part, at: { x: scale * x, y: scale * y } });
      if (area?.node !== undefined) editors?.openNode(area.node);
    },
    button: editable && !isEditing && (
      <ViewAction className="viz-button" {...describeEditor(editable)} onSelect={() => setOpen(true)} />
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
