import type { ShownTrace } from './store/library.ts';
import type { Finding } from '../analysis/findings.ts';
import type { TraceTarget } from '../replay/inspect.ts';

/** What is selected. Its indices refer to this version of the trace, which a live update replaces. */
export interface Focus {
  trace: ShownTrace;
  target: TraceTarget;
  /** The finding whose spans are being stepped through. */
  finding?: Finding;
}

/** The names of compared traces. */
export const LETTERS = ['A', 'B'];
