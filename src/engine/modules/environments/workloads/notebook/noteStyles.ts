import type { SceneStyle } from '../../../../contract/scene.ts';

/** Indexed by a note's grade, such as `RIGHT_NOTE`. */
export const NOTE_STYLES: readonly SceneStyle[] = [
  { label: 'No note', colour: 'grey', pale: true },
  { label: 'Right note', colour: 'blue', glyph: '✓' },
  { label: 'Wrong note', colour: 'wrong', glyph: '×' },
];
