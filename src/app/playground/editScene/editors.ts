import type { SceneEditors } from '../../views/environment/editorProps.ts';

export const sceneEditors: SceneEditors = {
  loadGrid: async () => (await import('./GridEditor.tsx')).GridEditor,
  loadMatrix: async () => (await import('./MatrixEditor.tsx')).MatrixEditor,
  loadWorkflow: async () => (await import('./NodeEditor.tsx')).NodeEditor,
};
