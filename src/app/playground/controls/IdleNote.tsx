import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useController } from '../context.ts';
import { findNote } from './store/idleSettings.ts';
import './allParameters.css';

export const Reason = ({ text }: { text: string | null }): ReactNode =>
  text && (
    <p className="idle-note" role="note">
      {text}
    </p>
  );

/** Says why the parameter at a path has no effect, if that is so. */
export function IdleNote({ path }: { path: string }): ReactNode {
  return <Reason text={useStore(useController().store, (state) => findNote(state, path))} />;
}
