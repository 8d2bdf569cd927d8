/** The state of the Code tab, which `CodeEditor` and `CodeChecker` share. */
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import type { Program } from '../../../../engine/contract/program.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import type { CheckProgress, CheckReport, CheckRequest } from '../../../../programs/check.ts';

/** A lesson's exercise. Its scenario and check cannot be changed. */
export interface ExerciseContext {
  draftId: string;
  /** The id of the learner who works on it. */
  owner: string;
  document: PlaygroundDocument;
  onSolved(scenario: Scenario): void;
}

export interface CodeState extends Program {
  /** The id under which edits of the text are saved. */
  draftId: string;
  exercise: ExerciseContext | null;
  /** The user has opened this text, so it is shown even beside a system that has no code. */
  isRequested: boolean;
  /** Why the source in the editor could not be started or checked. */
  error: string | null;
  /** Set while a check is running. */
  progress: CheckProgress | null;
  /** The latest finished check, with the source that it examined. */
  checked: { request: CheckRequest; source: string; report: CheckReport } | null;
  /** What is beside the editor. */
  side: 'network' | 'sequence' | 'environment' | 'help';
}
