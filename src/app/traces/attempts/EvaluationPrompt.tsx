import { type ReactNode, useRef } from 'react';
import { openEvaluation, openHelp } from '../../common/store/dialogs.ts';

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
        Run each of your tasks about five times, and open the results as your tool wrote them: CSV or JSON, in
        one file or one per run. They need the task, and a mark or the right answer; a vote also needs the
        answer. The files stay on your computer.
      </p>
      <pre>{SAMPLE}</pre>
      <div className="report-row">
        <button type="button" className="button primary" onClick={() => input.current?.click()}>
          Choose a file
        </button>
        <button
          type="button"
          className="link"
          onClick={() => openHelp({ page: 'attempts', anchor: 'your-own-evaluation' })}
        >
          Formats and method
        </button>
      </div>
      <input
        ref={input}
        type="file"
        hidden
        multiple
        onChange={({ target }) => {
          if (target.files?.length) openEvaluation([...target.files]);
        }}
      />
      <p className="report-note">Drop Inspect logs and traces on the page instead.</p>
    </div>
  );
}
