import { formatFixed, formatShare } from '../../../../engine/contract/format.ts';
import type { ReactNode } from 'react';
import {
  type DesignId,
  designIds,
  designLabels,
  SUCCESS,
} from '../../../../content/questions/architecture/comparison.ts';
import { type Benchmark, benchmarks } from '../../../../content/questions/architecture/paper.ts';
import { formatGain } from '../measured/draw/describe.ts';
import { results } from '../store/results.ts';

interface BarProps {
  kind: 'measured' | 'simulated';
  /** Success rates in %. */
  success: number;
  single: number;
}

function Bar({ kind, success, single }: BarProps): ReactNode {
  return (
    <span className={`architecture-bar ${kind}`}>
      <span className="architecture-track">
        <span style={{ width: `${success}%` }} />
        <i style={{ left: `${single}%` }} />
      </span>
      <span className="visually-hidden">{kind} </span>
      <span>{formatFixed(success, 0)}% </span>
      <strong>{success !== single && formatGain(Math.round(success - single), 0)} </strong>
    </span>
  );
}

interface CellProps {
  benchmark: Benchmark;
  design: DesignId;
  isMeasuredOnly: boolean;
}

function Cell({ benchmark, design, isMeasuredOnly }: CellProps): ReactNode {
  const simulated = results.benchmarks[benchmark.id];
  const single = 100 * benchmark.singleSuccess;
  return (
    <a
      className="architecture-cell"
      href={`#architecture?view=run&benchmark=${benchmark.id}&design=${design}`}
      title="Open in Playground"
    >
      <span className="architecture-cell-name">
        {designLabels[design]} <span className="visually-hidden">on {benchmark.label}: </span>
      </span>
      {design === 'retrying' ? (
        <span className="report-note">not measured </span>
      ) : (
        <Bar
          kind="measured"
          single={single}
          success={design === 'single' ? single : single * (1 + benchmark.changes[design] / 100)}
        />
      )}
      {!isMeasuredOnly && (
        <Bar kind="simulated" single={simulated.single[SUCCESS]} success={simulated[design][SUCCESS]} />
      )}
    </a>
  );
}

/** Benchmarks by architectures, measured beside simulated. */
export function BenchmarksView({ isMeasuredOnly }: { isMeasuredOnly: boolean }): ReactNode {
  const designs = designIds.filter((design) => !isMeasuredOnly || design !== 'retrying');
  return (
    <>
      <div className="report-row">
        <h2>Tasks solved, and points gained over a single agent</h2>
        <span className="architecture-key measured">Measured</span>
        {!isMeasuredOnly && <span className="architecture-key simulated">Simulated (fitted)</span>}
        <span className="architecture-key baseline">Single agent</span>
      </div>
      <div className="architecture-grid" style={{ gridTemplateRows: `auto repeat(${designs.length}, 1fr)` }}>
        <div className="architecture-names" aria-hidden="true">
          <span />
          {designs.map((design) => (
            <span key={design}>{designLabels[design]}</span>
          ))}
        </div>
        {benchmarks.map((benchmark) => (
          <section key={benchmark.id} aria-label={benchmark.label}>
            <div className="architecture-heading">
              <h3>{benchmark.label}</h3>
              <p className="report-note">
                {benchmark.description}, {formatShare(benchmark.parallelShare)} decomposable
              </p>
            </div>
            {designs.map((design) => (
              <Cell key={design} {...{ benchmark, design, isMeasuredOnly }} />
            ))}
          </section>
        ))}
      </div>
    </>
  );
}
