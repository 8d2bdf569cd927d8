import type { SceneEditors } from '../../../views/environment/editorProps.ts';
import { pickedNode } from '../roles/store/pickedNode.ts';

/** The editors that the environment view offers for grids, payoff matrices and workflows. */
export const sceneEditors: SceneEditors = {
  loadGrid: async () => (await import('./GridEditor.tsx')).GridEditor,
  loadMatrix: async () => (await import('./MatrixEditor.tsx')).MatrixEditor,
  loadPart: async () => (await import('../roles/PartEditor.tsx')).PartEditor,
  openNode: (name) => pickedNode.setState({ name }),
};
