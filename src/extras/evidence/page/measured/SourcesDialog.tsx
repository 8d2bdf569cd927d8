import { groups } from 'd3';
import type { ReactNode } from 'react';
import leftOut from '../../../../content/measuredTeams/leftOut.json' with { type: 'json' };
import { gainOf, type StudyMean, studies, studyMeans } from '../../../../content/measuredTeams/studies.ts';
import { Dialog } from '../../../../app/common/Dialog.tsx';
import { formatGain, nameKind, STUDY_COUNT } from './draw/describe.ts';
import { GainsCaveats, GainsSummary } from './Reading.tsx';
import '../../../../app/common/report.css';

function StudyRows({ id, means }: { id: string; means: readonly StudyMean[] }): ReactNode {
  const { credit, note, source, costUnit } = studies[id];
  return (
    <tbody>
      <tr>
        <th scope="rowgroup" colSpan={6}>
          {credit}
          <small>{note}</small>
          <small>Source: {source}</small>
        </th>
      </tr>
      {means.map((mean) => (
        <tr key={`${mean.kind} ${mean.isOwn}`}>
          <th scope="row">
            {nameKind(mean.kind)}
            {mean.isOwn && ', own design'}: {mean.benchmarks.join(', ')}
          </th>
          <td className="number">{mean.pairs}</td>
          <td className="number">{mean.single.toFixed(1)}</td>
          <td className="number">{mean.team.toFixed(1)}</td>
          <td className="number">{formatGain(gainOf(mean))}</td>
          <td className="number">
            {mean.cost === undefined ? (
              '–'
            ) : (
              <>
                {mean.cost.toFixed(1)}× <small>{costUnit}</small>
              </>
            )}
          </td>
        </tr>
      ))}
    </tbody>
  );
}

/** Every dot of the chart with its source, and the studies that have none. */
export function SourcesDialog({ onClose }: { onClose(): void }): ReactNode {
  return (
    <Dialog
      title={`${STUDY_COUNT} studies of real LLM teams`}
      size="large"
      className="gains-sources"
      onClose={onClose}
    >
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keyboard users must be able to scroll it */}
      <section className="report-stack" aria-label="Studies" tabIndex={0}>
        <GainsSummary />
        <GainsCaveats />
        <table className="table">
          <caption>
            Mean scores over all of a row’s designs and LLMs, from 0 to 100. Cost is the median multiple of
            one agent’s, where reported. No author has reviewed our figures.
          </caption>
          <thead>
            <tr>
              <th scope="col">Study and tasks</th>
              {['Pairs', 'One agent', 'Team', 'Change', 'Cost'].map((name) => (
                <th key={name} scope="col" className="number">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          {groups(studyMeans, ({ study }) => study).map(([id, means]) => (
            <StudyRows key={id} id={id} means={means} />
          ))}
        </table>
        <table className="table">
          <caption>Studies that were left out</caption>
          <tbody>
            {leftOut.map(({ study, reason }) => (
              <tr key={study}>
                <th scope="row">{study}</th>
                <td>{reason}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </Dialog>
  );
}
