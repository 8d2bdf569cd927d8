import type { Note } from '../../engine/contract/frame.ts';
import { PROGRAM_ERROR } from '../../engine/contract/program.ts';

/** These name what went wrong. All other violations are named after the property that should have held. */
const FAILURE_NAMES = [PROGRAM_ERROR, 'Divergence', 'Numerical divergence'];

/** Rewords the engine's "Agreement: …" as "Agreement is violated: …". Other notes are returned as they are. */
export function withViolationStated(note: Note): Note {
  const { violation } = note;
  if (!violation || FAILURE_NAMES.includes(violation.invariant)) return note;
  return { ...note, text: `${violation.invariant} is violated: ${violation.text}` };
}
