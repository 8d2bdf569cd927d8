import { type ReactNode, useLayoutEffect, useSyncExternalStore } from 'react';
import { createPortal } from 'react-dom';
import {
  type Program,
  programErrorIn,
  programFamilies,
  type ProgramFamily,
  programsOf,
} from '../../../engine/contract/program.ts';
import { ERROR_PROPERTY } from '../../../programs/check.ts';
import { findStarterId } from '../../../programs/twins.ts';
import { showError } from '../../common/store/errors.ts';
import { useController, usePlayground, useSession } from '../context.ts';
import { RulesPanel } from '../picture/RulesPanel.tsx';
import { saveDocument } from '../store/saveDocument.ts';
import { CheckResults } from './CheckResults.tsx';
import { CheckSettingsMenu } from './CheckSettingsMenu.tsx';
import { CodeSide } from './CodeSide.tsx';
import { SourceEditor } from './SourceEditor.tsx';
import { StartFrom } from './StartFrom.tsx';
import type { CodeEditor } from './store/codeEditor.ts';
import { sourceFile } from './store/drafts.ts';
import { downloadFile } from '../../common/download.ts';
import { useCode, useCodeEditor } from './useCodeEditor.ts';
import './code.css';

interface CodeViewProps {
  toolbarTarget: HTMLElement | null;
  /** False where a lesson or embed fixes the scenario. */
  editable: boolean;
  /** Where the picture, the log and the help are. */
  side: 'beside' | 'below' | 'hidden';
}

/**
 * The error of the source in the editor. `runError` says why it failed to start or stopped its run. `checkError` was
 * thrown during Check, whose results list it, so the status line does not repeat it.
 */
function useErrors(isRunning: boolean): { runError: string | null; checkError: string | null } {
  const session = useSession();
  const stopped = useSyncExternalStore(session.subscribe, () =>
    programErrorIn(session.data.recording.verdict),
  );
  const [source, checked] = [useCode('source'), useCode('checked')];
  const runError = useCode('error') ?? (isRunning ? stopped : null);
  const results = checked?.source === source ? checked.report.properties : [];
  const checkError = results.find(({ id }) => id === ERROR_PROPERTY)?.counterexample?.text ?? null;
  return { runError, checkError };
}

/** The family (protocol, learner or architecture) that a program seems to be meant for, judging by its error. */
function findIntendedFamily(error: string | null): ProgramFamily | undefined {
  // A learner without `act`, or a team without `assign`, gives an error such as "act: nothing; expected …".
  if (/^(Line \d+: )?(act|assign): nothing/.test(error ?? '')) return 'protocol';
  // As in "… is for the learner, but this program runs as the protocol."
  return programFamilies.find((family) => error?.includes(` is for the ${family}`));
}

function Toolbar({ editable }: { editable: boolean }): ReactNode {
  const editor = useCodeEditor();
  const [side, exercise, progress] = [useCode('side'), useCode('exercise'), useCode('progress')];
  return (
    <>
      {editable && !exercise && <StartFrom />}
      <button
        type="button"
        className="button"
        aria-pressed={side === 'help'}
        title="What a program can declare and call"
        onClick={() => editor.store.setState({ side: side === 'help' ? 'network' : 'help' })}
      >
        API
      </button>
      <button
        type="button"
        className="button"
        title="Restart with this program (Ctrl+Enter)"
        onClick={() => editor.run()}
      >
        Run code
      </button>
      <button
        type="button"
        className="button primary"
        title="Test the program under many random fault schedules"
        onClick={() => (progress ? editor.checker.cancelCheck() : editor.checker.check())}
      >
        {progress ? 'Cancel' : 'Check'}
      </button>
      {editable && !exercise && <CheckSettingsMenu />}
    </>
  );
}

/** How the source in the editor relates to `running`, the scenario's program of the same family. */
function describeStatus(
  editor: CodeEditor,
  { family, source }: Program,
  running: Program | undefined,
): string {
  if (!running)
    return editor.findNeededStarter()
      ? `A separate starter, not this system’s code. Run code opens its own scenario, with it as the ${family}.`
      : `Not running yet. Run code makes this program the ${family}.`;
  if (running.source !== source) return 'Edited, and not running yet. Run code or Check starts it.';
  return editor.isReplaying ? 'This run has the faults of the counterexample.' : `Running as the ${family}.`;
}

/** In place of the editor, for a system that has neither a program nor a starter that resembles it. */
function NoCode({ editable }: { editable: boolean }): ReactNode {
  const { rules = [] } = useSession().data.recording;
  return (
    <div className="code code-none">
      <h2>This system has no editable code</h2>
      {editable && (
        <div className="code-status">
          <StartFrom />{' '}
          <span className="muted">Opens another scenario, with a program that you can edit.</span>
        </div>
      )}
      {rules.length > 0 && <RulesPanel isComparing={false} offersCode={false} isBrief={false} />}
    </div>
  );
}

/** The editor with its toolbar, its state and the results of Check. */
export function CodeView({ toolbarTarget, editable, side: placement }: CodeViewProps): ReactNode {
  const editor = useCodeEditor();
  const controller = useController();
  const { scenario } = usePlayground('document');
  const [family, source, sideContent] = [useCode('family'), useCode('source'), useCode('side')];
  useLayoutEffect(() => editor.follow(scenario), [editor, scenario]);
  const programs = programsOf(scenario);
  const running = programs.find((program) => program.family === family);
  const other = programs.find((program) => program.family !== family);
  const { runError, checkError } = useErrors(running?.source === source);
  const error = runError ?? checkError;
  const intendedFamily = findIntendedFamily(error);
  const status = describeStatus(editor, { family, source }, running);
  const [isRequested, draftId] = [useCode('isRequested'), useCode('draftId')];
  function downloadSource(): void {
    const { name, extension, text } = sourceFile(source, draftId);
    downloadFile(name + extension, 'application/octet-stream', text);
  }
  if (programs.length === 0 && !findStarterId(scenario) && !isRequested)
    return <NoCode editable={editable} />;
  return (
    <div className="code">
      {toolbarTarget && createPortal(<Toolbar editable={editable} />, toolbarTarget)}
      {/* Each draft has its own Undo, which must not bring another's text into it. */}
      <SourceEditor
        key={draftId}
        family={family}
        source={source}
        error={error}
        onChange={(text) => editor.edit(text)}
        onRun={() => editor.run()}
      />
      <p className="code-status">
        <span
          role="status"
          aria-label="Program status"
          className={runError === null ? 'muted' : 'control-error'}
        >
          {runError ?? status}
        </span>
        {intendedFamily && editable && !editor.state.exercise && (
          <button type="button" className="button" onClick={() => editor.runAs(intendedFamily)}>
            Run it as the {intendedFamily}
          </button>
        )}
        {other && (
          <button type="button" className="link" onClick={() => editor.follow(scenario, other.family)}>
            Edit the {other.family}
          </button>
        )}
        {editor.isReplaying && (
          <button
            type="button"
            className="link"
            onClick={() => editor.checker.leaveReplay().catch(showError)}
          >
            Leave the counterexample
          </button>
        )}
        {editable && !editor.state.exercise && (
          <>
            <button type="button" className="link" onClick={() => saveDocument(controller)}>
              Download with settings
            </button>
            <button type="button" className="link" onClick={downloadSource}>
              Source only
            </button>
          </>
        )}
      </p>
      <CheckResults />
      {(placement === 'below' || (placement === 'hidden' && sideContent === 'help')) && <CodeSide />}
    </div>
  );
}
