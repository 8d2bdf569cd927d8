import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { describeFaults, describeTried, type PropertyResult } from '../../../programs/check.ts';
import { showError } from '../../common/store/errors.ts';
import { formatCount } from '../../common/format.ts';
import { useCode, useCodeEditor } from './useCodeEditor.ts';

function BrokenProperty({ label, failures, counterexample }: PropertyResult): ReactNode {
  const editor = useCodeEditor();
  return (
    <li data-met={false}>
      <X role="img" aria-label="Fails" />
      <div>
        <b>{label}</b> <span className="muted">(broken in {formatCount(failures, 'run')})</span>
        {counterexample && (
          <p>
            Smallest failure found: {counterexample.summary}. {counterexample.text}{' '}
            <button
              type="button"
              className="button"
              onClick={() => editor.checker.replay(counterexample).catch(showError)}
            >
              Replay it
            </button>
          </p>
        )}
      </div>
    </li>
  );
}

/** The progress of Check, or its latest result with the broken properties first. */
export function CheckResults(): ReactNode {
  const [progress, checked, source] = [useCode('progress'), useCode('checked'), useCode('source')];
  const family = useCode('family');
  if (progress)
    return (
      <p className="code-status">
        <progress
          aria-label="Check"
          max={progress.total || 1}
          value={progress.isShrinking ? undefined : progress.done}
        />
        {progress.isShrinking
          ? 'Looking for the smallest failure…'
          : `Checked ${formatCount(progress.done, 'run')}…`}
      </p>
    );
  if (!checked) return null;
  const { report, request } = checked;
  const { properties, passed, runs } = report;
  return (
    <section className="code-check" aria-label="Check results">
      <p role="status">
        <b>{passed ? 'Check passed' : 'Check failed'}:</b> {formatCount(runs, 'run')}{' '}
        {describeFaults(request.settings)}.
        {checked.source !== source && <span className="muted"> The program has been edited since.</span>}
      </p>
      <ul>
        {properties.map((one) => one.failures > 0 && <BrokenProperty key={one.id} {...one} />)}
        {properties.map(
          ({ id, label, failures }) =>
            failures === 0 && (
              <li key={id} data-met>
                <Check role="img" aria-label="Holds" /> {label}
              </li>
            ),
        )}
      </ul>
      {passed && <p className="muted">{describeTried(report)}</p>}
      {properties.length === 1 && family === 'protocol' && (
        <p className="muted">
          To have more checked, report results with me.deliver, me.estimate, me.lead, me.decide, me.commit or
          me.reply.
        </p>
      )}
    </section>
  );
}
