import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import type { InspectTarget } from '../../../engine/contract/inspection.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import type { TableKind } from '../../common/store/handover.ts';
import type { ImportOptions } from '../../../input/kinds.ts';
import type { LiveCommand } from '../../../engine/contract/session.ts';
import type { LiveSession } from '../../session/liveSession.ts';
import { type Catalog, withLiveValues } from './parameters.ts';
import { blankDocument } from './presentation.ts';
import type { PreviousRun } from './previousRun.ts';

/** A data file and how to read it. `path` names the parameter for which the user chose it, if any. */
export interface ImportRequest {
  file: File;
  options: ImportOptions;
  /** Takes the place of the kind in `options`. */
  tableKind?: TableKind;
  path?: string;
}

/** What the page says about the latest edit, link or file. */
export interface Report {
  title?: string;
  lines: readonly string[];
  link?: { label: string; hash: string };
  /** The import that the report describes, which the user may correct. */
  request?: ImportRequest;
}

export interface PlaygroundState {
  catalog: Catalog;
  /** What is running, with all commands so far. */
  document: PlaygroundDocument;
  /** The document before any change. */
  opened: PlaygroundDocument;
  /** If `opened` is a demo: the settings in it that are the user's, as `findUserSettings` names them. */
  chosen: readonly string[] | null;
  previousRun: PreviousRun | null;
  /** Null until the first document has opened. */
  session: LiveSession | null;
  /** A document that is being opened. It replaces `document` only if it is valid. */
  draft: PlaygroundDocument | null;
  /** True while a link, file or module choice is being worked out. */
  loading: boolean;
  /** Number of commands at or before the clock's time. */
  appliedCommands: number;
  /** Actions and slider changes that the session has not confirmed yet. */
  pendingCommands: readonly LiveCommand[];
  /** Simulated seconds on the timeline and the charts. It grows in steps as the run goes on. */
  horizon: number;
  /** True while playback rests at `view.duration`. */
  reachedDuration: boolean;
  selection: InspectTarget | { kind: 'edge'; from: number; to: number } | null;
  /** A module or parameter whose control should be scrolled to and focused. */
  revealed: string | null;
  report: Report | null;
  /** The import that the scenario came from. It outlasts the report, so that it can still be corrected. */
  lastImport: ImportRequest | null;
  /** The import whose options are being edited. */
  importRequest: ImportRequest | null;
  canUndo: boolean;
  canRedo: boolean;
}

export const initialState: PlaygroundState = {
  catalog: [],
  document: blankDocument,
  opened: blankDocument,
  chosen: null,
  previousRun: null,
  session: null,
  draft: null,
  loading: false,
  appliedCommands: 0,
  pendingCommands: [],
  horizon: 1,
  reachedDuration: false,
  selection: null,
  revealed: null,
  report: null,
  lastImport: null,
  importRequest: null,
  canUndo: false,
  canRedo: false,
};

/** Whether an edit waits for the worker. It reaches `document` only once it has been accepted. */
export const isEditUnderWay = ({ draft, pendingCommands }: PlaygroundState): boolean =>
  draft !== null || pendingCommands.length > 0;

/** The settings that the controls show: the scenario with the live changes made up to the clock's time. */
export function currentSettings({
  draft,
  document,
  appliedCommands,
  pendingCommands,
}: PlaygroundState): Scenario {
  return (
    draft?.scenario ??
    withLiveValues(document.scenario, [...document.commands.slice(0, appliedCommands), ...pendingCommands])
  );
}
