import { type ReactNode, useEffect } from 'react';
import type { RunSpec } from '../../../content/documents/document.ts';
import { type PinnedResult, usePinnedSession } from '../usePinnedSession.ts';

interface PinnedSourceProps {
  run: RunSpec;
  index: number;
  onChange(index: number, result: PinnedResult): void;
}

/** Keeps one pinned run going, for a picture that draws all runs on one canvas. */
export function PinnedSource({ run, index, onChange }: PinnedSourceProps): ReactNode {
  const { session, error } = usePinnedSession(run);
  useEffect(() => onChange(index, { session, error }), [index, session, error, onChange]);
  return null;
}
