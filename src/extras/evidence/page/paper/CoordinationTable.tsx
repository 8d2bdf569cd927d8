import { formatFixed } from '../../../../engine/contract/format.ts';
import type { ReactNode } from 'react';
import {
  computeCoordination,
  type MetricMeans,
} from '../../../../content/questions/architecture/coordination.ts';
import type { Coordination } from '../../../../content/questions/architecture/paper.ts';
import { formatChange } from '../../../../app/common/format.ts';
import { ReportTable } from '../../../../app/common/ReportTable.tsx';

interface CoordinationTableProps {
  /** The baseline's means. */
  single: MetricMeans;
  designs: readonly { label: string; metrics: MetricMeans; published: Coordination }[];
  caption: string;
}

const ratio = (value: number, suffix = ''): string =>
  Number.isFinite(value) ? value.toFixed(2) + suffix : '–';

const cellsOf = (metrics: Coordination): string[] => [
  formatChange(metrics.overhead),
  ratio(metrics.messageDensity),
  `${formatFixed(metrics.redundancy, 0)}%`,
  ratio(metrics.efficiency),
  ratio(metrics.errorAmplification, '×'),
];

/** The coordination metrics of arXiv:2512.08296 for simulated teams. */
export function CoordinationTable({ single, designs, caption }: CoordinationTableProps): ReactNode {
  const rows = designs.map(({ label, metrics, published }) => ({
    key: label,
    header: label,
    cells: cellsOf(computeCoordination(metrics, single)).map((text, i) => (
      <>
        {text} <small>measured {cellsOf(published)[i]}</small>
      </>
    )),
  }));
  return (
    <div className="report-stack">
      <ReportTable
        caption={caption}
        headers={[
          'Architecture',
          'Overhead',
          'Message density',
          'Redundancy',
          'Efficiency',
          'Error amplification',
        ]}
        rows={rows}
      />
      <p className="report-note">
        Overhead: extra agent turns over a single agent. Message density: messages per agent turn. Redundancy:
        step attempts that repeat work. Efficiency: success rate divided by relative turns. Error
        amplification: task failure rate relative to a single agent.
      </p>
    </div>
  );
}
