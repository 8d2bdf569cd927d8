import { type ReactNode, useCallback, useState } from 'react';
import { finderOf } from '../../../engine/contract/description.ts';
import { formatCount } from '../../common/format.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { Menu } from '../../common/Menu.tsx';
import { type StageRun, StageView } from '../../views/stage/StageView.tsx';
import { explainEarlierFailure } from '../../views/stage/store/failures.ts';
import { type PinnedResult, PinnedSource } from '../compare/PinnedSource.tsx';
import { useCaption, useCharts, useController, usePlayground, useRunLabels, useSession } from '../context.ts';
import { useSnapshot } from '../result/useSnapshot.ts';
import { hasStage } from '../store/presentation.ts';
import { describeSample, readFigure } from './figures.ts';
import { RunFigures } from './RunFigures.tsx';
import './stage.css';

const loadPinnedRun = async () => (await import('../compare/PinnedRuns.tsx')).PinnedRun;

interface StageProps {
  /** Shows the pinned runs too. */
  isCompared: boolean;
  editable: boolean;
  toolbarTarget: HTMLElement | null;
}

/** Connects the stage to the Playground's runs. The figures are those of its first two charts. */
export function Stage({ isCompared, editable, toolbarTarget }: StageProps): ReactNode {
  const { clock, select } = useController();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const session = useSession();
  const snapshot = useSnapshot();
  const labels = useRunLabels();
  const charts = useCharts().slice(0, 2);
  const pinned = isCompared ? document.pinned : [];
  const [results, setResults] = useState<Record<number, PinnedResult | undefined>>({});
  const setResult = useCallback(
    (index: number, result: PinnedResult) => setResults((all) => ({ ...all, [index]: result })),
    [],
  );
  const sessions = [session, ...pinned.map((_, index) => results[index]?.session)];

  const data = sessions.map((one) => one?.data);

  const runs = [document, ...pinned].map(({ scenario }, run): StageRun => {
    const design = catalog
      .find(({ family }) => family === 'architecture')
      ?.parts.find(({ id }) => id === scenario.architecture?.id);
    const name = document.pinned.length > 0 || document.label ? labels[run] : (design?.label ?? labels[run]);
    const agents = sessions[run]?.data.n ?? scenario.agents;
    const isStaged = hasStage(catalog, scenario);
    const isOneDesign = [document, ...pinned].every(
      (other) => other.scenario.architecture?.id === design?.id,
    );
    const worksAlone = design && finderOf(catalog)('architecture', design.id)?.profile?.worksAlone;
    const namesDesign = design && !isOneDesign && !worksAlone && !name.includes(design.label);
    const figures = charts.flatMap(
      (id) => (snapshot && readFigure(snapshot, run, sessions.length, id)) ?? [],
    );
    return {
      name,
      agents,
      source: isStaged ? sessions[run] : undefined,
      problem:
        results[run - 1]?.error ??
        (isStaged ? undefined : 'Only the built-in teams can be shown on the stage'),
      heading: (
        <>
          {editable && run > 0 ? (
            <div className="playground-run-name">
              <Menu label={name} className="text-button">
                <Lazy load={loadPinnedRun} props={{ index: run - 1 }} />
              </Menu>
            </div>
          ) : (
            <h2 className="playground-run-name">{name}</h2>
          )}
          <p className="muted">
            {namesDesign && `${design.label}, `}
            {!(worksAlone && agents === 1) && <span>{formatCount(agents, 'agent')}</span>}
          </p>
        </>
      ),
      figures: (
        <RunFigures {...{ name, figures }} onReplayFailure={() => explainEarlierFailure(data, clock, run)} />
      ),
      figureLines: figures.map(({ value, noun }) => `${value} ${noun}`),
    };
  });

  return (
    <>
      <StageView
        {...{ clock, runs, toolbarTarget }}
        caption={useCaption()}
        figuresTitle={describeSample(snapshot, charts[0])}
        onSelectAgent={(agent) => select({ kind: 'agent', agent })}
      />
      {pinned.map((run, index) => (
        <PinnedSource key={index} run={run} index={index} onChange={setResult} />
      ))}
    </>
  );
}
