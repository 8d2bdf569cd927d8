import type { Rect } from '../../view/drawing/surface.ts';

export interface EditorProps<S> {
  scene: S;
  /** Where the scene's editable cells are drawn, in reading order and in CSS pixels. */
  cells: readonly { row: number; column: number; rect: Rect }[];
  /** The element for the editor's tools and messages. */
  bar: HTMLElement;
  onClose(): void;
}
