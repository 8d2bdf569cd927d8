import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { followCommands } from '../../../document/linkedRuns.ts';
import { withLiveValues } from '../../../document/parameters.ts';
import { outdatesHeadline } from '../../../document/settle.ts';
import type { LiveCommand } from '../../../engine/contract/session.ts';
import { toSetCommands } from './edit.ts';
import { reviseRuns } from './revision.ts';
import { acceptedSettings, type PendingEdit, type PlaygroundState } from './state.ts';

/** The document once the running simulation has taken commands. */
export function withCommands(
  { catalog, document }: PlaygroundState,
  added: readonly LiveCommand[],
  time: number,
): PlaygroundDocument {
  const commands = [...document.commands, ...added.map((command) => ({ ...command, time }))];
  commands.sort((a, b) => a.time - b.time);
  return { ...document, commands, pinned: followCommands(catalog, document, commands) };
}

function foreseeEdit(
  state: PlaygroundState,
  { foresee, values, reschedule }: PendingEdit,
): PlaygroundDocument {
  try {
    if (values)
      return reviseRuns(state, withLiveValues(acceptedSettings(state), toSetCommands(values))).document;
    return foresee?.(state) ?? reschedule?.(state.catalog, state.document) ?? state.document;
  } catch {
    // The edit reports its failure when its turn comes.
    return state.document;
  }
}

/** The document as it will be if the worker accepts every edit in the queue. Edits of a later document are left out. */
export function intendedDocument(state: PlaygroundState): PlaygroundDocument {
  let document = state.intended ?? state.document;
  for (const edit of state.edits.slice(state.intended ? 1 : 0)) {
    if (edit.key === 'document') break;
    document = foreseeEdit({ ...state, document, draft: null }, edit);
  }
  if (!outdatesHeadline(state.document, document)) return document;
  return { ...document, view: { ...document.view, headline: undefined } };
}
