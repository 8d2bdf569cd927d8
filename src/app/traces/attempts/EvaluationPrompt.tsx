import { type ReactNode, useRef } from 'react';
import { openAttempts, openHelp } from '../../common/store/dialogs.ts';

const SAMPLE = `task,model,answer,correct,cost
q1,small,42,true,0.004
q1,small,41,false,0.005
q2,small,Paris,true,0.002`;

/** Says which table is needed, and opens it whatever its columns are called. */
export function EvaluationPrompt(): ReactNode {
  const input = useRef<HTMLInputElement>(null);
  return (
    <div className="report-stack attempts-prompt">
      <p>
        Run each of your tasks about five times, and save a CSV or JSON Lines table with one row per attempt.
        It needs the task and whether the attempt was correct; a vote also needs the answer. The file stays on
        your computer.
      </p>
      <pre>{SAMPLE}</pre>
      <div className="report-row">
        <button type="button" className="button primary" onClick={() => input.current?.click()}>
          Choose a file
        </button>
        <button type="button" className="link" onClick={() => openHelp({ page: 'evaluations' })}>
          Formats and method
        </button>
      </div>
      <input
        ref={input}
        type="file"
        hidden
        onChange={({ target }) => {
          const source = target.files?.[0];
          if (source) openAttempts({ name: source.name, source });
        }}
      />
      <p className="report-note">Drop Inspect logs and traces on the page instead.</p>
    </div>
  );
}
