import { useStore } from 'zustand';
import { type CodeEditor, getCodeEditor } from './store/codeEditor.ts';
import type { CodeState } from './store/codeState.ts';
import { useController } from '../context.ts';

export const useCodeEditor = (): CodeEditor => getCodeEditor(useController());

/** One field of the Code tab's state. The component renders again when it changes. */
export const useCode = <K extends keyof CodeState>(key: K): CodeState[K] =>
  useStore(useCodeEditor().store, (state) => state[key]);
