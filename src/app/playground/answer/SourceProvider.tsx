/** Chooses the source of a document's answer, and loads its code. */
import { type ReactNode, useLayoutEffect, useMemo, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { PlaygroundDocument } from '../../../content/documents/document.ts';
import { exampleOf } from '../../../content/documents/exampleLink.ts';
import type { Catalog } from '../../../findings/document/parameters.ts';
import { exampleOfCharts, hasSteps } from '../../../findings/document/presentation.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { retryImport } from '../../common/store/retry.ts';
import { afterFirstPicture } from '../../views/drawing/firstPicture.ts';
import { usePlayground } from '../context.ts';
import { ScenarioHeadline } from '../result/ScenarioHeadline.tsx';
import { type AnswerSource, SourceContext, type SourceParts } from '../source.ts';

/** The code of the curves loads late, so that it does not delay the main picture. */
const loadCurves = () =>
  afterFirstPicture().then(async () => (await import('../scaling/SmallCurves.tsx')).SmallCurves);

const loadWhy = async () => (await import('../why/ScenarioWhy.tsx')).ScenarioWhy;

export const loadScaling = async () => (await import('../scaling/ScalingView.tsx')).ScalingView;

const scenarioSource: AnswerSource = {
  Headline: ScenarioHeadline,
  Curves: (props) => <Lazy load={loadCurves} props={props} placeholder={props.placeholder} />,
  Why: () => <Lazy load={loadWhy} props={{}} />,
  Scaling: (props) => <Lazy load={loadScaling} props={props} />,
  Control: ({ children }) => children,
  ControlName: ({ children }) => children,
};

interface LazySource {
  load(): Promise<SourceParts>;
  /** Keeps its places free until its code has arrived. */
  waiting: Partial<AnswerSource>;
}

const Nothing = (): ReactNode => null;
const noAnswer: Partial<AnswerSource> = {
  Headline: Nothing,
  Curves: ({ placeholder }) => placeholder,
  Why: Nothing,
  Scaling: Nothing,
  hasOwnMeasure: true,
};

const questionSource: LazySource = {
  load: async () => (await import('../question/questionSource.tsx')).questionParts,
  waiting: { ...noAnswer, Control: Nothing, ControlName: Nothing, needsHeadline: true },
};

const processSource: LazySource = {
  load: async () => (await import('../process/processSource.ts')).processParts,
  waiting: {
    ...noAnswer,
    Why: undefined,
    Editor: Nothing,
    Dock: Nothing,
    companion: { Panel: Nothing },
    needsCurve: true,
  },
};

const realTeamsSource: LazySource = {
  load: () =>
    afterFirstPicture().then(async () => (await import('../realTeams/realTeamsSource.tsx')).realTeamsParts),
  waiting: { companion: { Panel: () => <div className="playground-tile" />, tab: 'Studies' } },
};

/** Undefined for a plain scenario. */
function chooseSource(catalog: Catalog, document: PlaygroundDocument): LazySource | undefined {
  const { scenario, view, display } = document;
  if (hasSteps(catalog, scenario)) return processSource;
  if (view.question !== undefined) return questionSource;
  // Charts that the user has chosen for an example keep their place.
  const hasChosenCharts = exampleOfCharts(document) !== exampleOf(document);
  return display?.measuredTeams && !hasChosenCharts ? realTeamsSource : undefined;
}

const arrived = new Map<LazySource, SourceParts>();

/** Throws to the nearest error boundary if the code does not arrive. */
function useCodeOf(source?: LazySource): SourceParts | undefined {
  const [{ error }, settle] = useState<{ error?: Error }>({});
  const code = source && arrived.get(source);
  useLayoutEffect(() => {
    if (!source || code) return;
    retryImport(source.load).then(
      (parts) => {
        arrived.set(source, parts);
        settle({});
      },
      (failure: Error) => settle({ error: failure }),
    );
  }, [source, code]);
  if (error) throw error;
  return code;
}

export function SourceProvider({ children }: { children: ReactNode }): ReactNode {
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const chosen = chooseSource(catalog, document);
  const partsOf = useCodeOf(chosen);
  const parts = useMemo(() => partsOf?.(catalog, document), [partsOf, catalog, document]);
  // An edit that leaves the parts as they are must not render all their users again.
  const complete = useShallow((own?: Partial<AnswerSource>) => ({ ...scenarioSource, ...own }));
  return <SourceContext value={complete(parts ?? chosen?.waiting)}>{children}</SourceContext>;
}
