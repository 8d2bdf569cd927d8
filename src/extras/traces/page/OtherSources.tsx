import type { ReactNode } from 'react';
import { openExamples } from './store/library.ts';

/** The examples, and where else traces come from. `compares` is set while a second trace is being chosen. */
export function OtherSources({ compares = false }: { compares?: boolean }): ReactNode {
  return (
    <div className="traces-more">
      <section>
        <h2>Synthetic examples</h2>
        <p>Two invented runs of the same task: finding out why a checkout became slow.</p>
        <div className="traces-actions">
          <button type="button" className="button" onClick={() => void openExamples(['team'])}>
            Team of four
          </button>
          <button type="button" className="button" onClick={() => void openExamples(['single'])}>
            Single agent
          </button>
          {!compares && (
            <button type="button" className="button" onClick={() => void openExamples(['team', 'single'])}>
              Compare both
            </button>
          )}
        </div>
      </section>
      <section>
        <h2>Watch a running system</h2>
        <p>
          Run <code>murmuration trace --listen</code>, open the address it prints, and point{' '}
          <code>OTEL_EXPORTER_OTLP_ENDPOINT</code> at it.
        </p>
        <p>
          Claude Code keeps its logs in <code>~/.claude/projects</code>.
        </p>
      </section>
    </div>
  );
}
