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
import { showError } from '../../common/store/errors.ts';
import { usePlayground, useSession } from '../context.ts';
import { CheckResults } from './CheckResults.tsx';
import { CheckSettingsMenu } from './CheckSettingsMenu.tsx';
import { CodeSide } from './CodeSide.tsx';
import { SourceEditor } from './SourceEditor.tsx';
import { StartFrom } from './StartFrom.tsx';
import type { CodeEditor } from './store/codeEditor.ts';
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
 * Why the source in the editor failed to start, stopped its run or failed its check with an error. `showsStatus` is
 * true if the status line has no error to show: there is none, or the results of Check already list it.
 */
function useError(isRunning: boolean): { text: string | null; showsStatus: boolean } {
  const session = useSession();
  const stopped = useSyncExternalStore(session.subscribe, () =>
    programErrorIn(session.data.recording.verdict),
  );
  const [source, checked] = [useCode('source'), useCode('checked')];
  const text = useCode('error') ?? (isRunning ? stopped : null);
  const results = checked?.source === source ? checked.report.properties : [];
  const found = results.find(({ id }) => id === ERROR_PROPERTY)?.counterexample?.text ?? null;
  return { text: text ?? found, showsStatus: text === null };
}

/** The role for which a program seems to be written, if an error says that it is not its current one. */
function findIntendedRole(error: string | null): ProgramFamily | undefined {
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
        Run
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

/** How the source in the editor relates to `running`, the scenario's program in the same role. */
function describeStatus(
  editor: CodeEditor,
  { family, source }: Program,
  running: Program | undefined,
): string {
  if (!running) {
    const effect = editor.findNeededStarter()
      ? 'opens a scenario with this program as'
      : 'makes this program';
    return `Not running yet. Run ${effect} the ${family}.`;
  }
  if (running.source !== source) return 'Edited and saved in this browser. Run or Check starts it.';
  return editor.isReplaying ? 'This run has the faults of the counterexample.' : `Running as the ${family}.`;
}

/** The editor with its toolbar, its state and the results of Check. */
export function CodeView({ toolbarTarget, editable, side: placement }: CodeViewProps): ReactNode {
  const editor = useCodeEditor();
  const { scenario } = usePlayground('document');
  const [family, source, sideContent] = [useCode('family'), useCode('source'), useCode('side')];
  useLayoutEffect(() => editor.follow(scenario), [editor, scenario]);
  const programs = programsOf(scenario);
  const running = programs.find((program) => program.family === family);
  const other = programs.find((program) => program.family !== family);
  const error = useError(running?.source === source);
  const role = findIntendedRole(error.text);
  const status = describeStatus(editor, { family, source }, running);
  return (
    <div className="code">
      {toolbarTarget && createPortal(<Toolbar editable={editable} />, toolbarTarget)}
      <SourceEditor
        family={family}
        source={source}
        error={error.text}
        onChange={(text) => editor.edit(text)}
        onRun={() => editor.run()}
      />
      <p className="code-status">
        <span
          role="status"
          aria-label="Program status"
          className={error.showsStatus ? 'muted' : 'control-error'}
        >
          {error.showsStatus ? status : error.text}
        </span>
        {role && editable && !editor.state.exercise && (
          <button type="button" className="button" onClick={() => editor.runAs(role)}>
            Run it as the {role}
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
      </p>
      <CheckResults />
      {(placement === 'below' || (placement === 'hidden' && sideContent === 'help')) && <CodeSide />}
    </div>
  );
}
