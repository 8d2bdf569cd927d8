/**
 * The contract between the environment view and the editors of its scenes. The Playground supplies the editors, and
 * `useSceneEditor` renders one as HTML over the canvas.
 */
import type { ComponentType } from 'react';
import type { GridScene, MatrixScene } from '../../../engine/contract/scene.ts';
import type { Point, Rect } from '../drawing/draw/surface.ts';

export interface EditorProps<S> {
  scene: S;
  /** Where the scene's editable cells are drawn, in reading order and in CSS pixels. */
  cells: readonly { row: number; column: number; rect: Rect }[];
  /** The element for the editor's tools and messages. */
  bar: HTMLElement;
  onClose(): void;
}

/** An arrow, a junction or the end of a workflow. `node` is where the arrow begins, or where the paths meet. */
export type WorkflowPart =
  | { kind: 'arrow'; node: string; target: string }
  | { kind: 'junction'; node: string }
  | { kind: 'end'; node?: undefined };

export interface PartEditorProps {
  part: WorkflowPart;
  /** Where it was picked, in CSS pixels from the picture's corner. */
  at: Point;
  onClose(): void;
}

/** The editor for each kind of scene. */
export interface SceneEditors {
  loadGrid(): Promise<ComponentType<EditorProps<GridScene>>>;
  loadMatrix(): Promise<ComponentType<EditorProps<MatrixScene>>>;
  loadPart(): Promise<ComponentType<PartEditorProps>>;
  /** Opens a workflow's node in its editor, which is outside the picture. */
  openNode(name: string): void;
}
