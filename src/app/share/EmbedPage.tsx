import { type ReactNode, useEffect, useState } from 'react';
import { PlaygroundController } from '../playground/store/controller.ts';
import { openLink } from '../playground/files/store/editing.ts';
import { headingOf } from '../../document/presentation.ts';
import { type EmbedOptions, parseEmbedQuery } from '../common/store/embed.ts';
import { type Route, sectionOf } from '../common/store/route.ts';
import { usePlayground } from '../playground/context.ts';
import { Playground } from '../playground/Playground.tsx';
import { useReplay } from '../playground/playback/useReplay.ts';
import { Lazy } from '../common/Lazy.tsx';
import { usePageTitle } from '../common/usePageTitle.ts';
import { useAsync } from '../common/useAsync.ts';
import { passClickerKeys } from './store/slideDeck.ts';
import { questionPageOf } from '../../document/links/questionPage.ts';
import type { Stage } from '../../teaching/lessons/lesson.ts';
import { embedHost } from './embedHost.ts';
import './share.css';

const loadQuestion = async () => (await import('./QuestionStage.tsx')).QuestionStage;
const loadReport = async () => (await import('./QuestionStage.tsx')).QuestionReport;

/** The options describe this section, not the Playground that the advisor can open. */
const embeddedSection = sectionOf(location.hash);

function Title(): ReactNode {
  const { title, question = title } = headingOf(usePlayground('catalog'), usePlayground('document'));
  usePageTitle(title);
  return (
    <div className="playground-heading">
      <h1>{question}</h1>
    </div>
  );
}

function EmbeddedPlayground({ link, ...options }: EmbedOptions & { link: string }): ReactNode {
  const [controller] = useState(() => new PlaygroundController({ hasGivenStart: true, keepsSelected: true }));
  const { error } = useAsync(link, () => openLink(controller, link));
  useEffect(() => () => controller.close(), [controller]);
  useReplay(controller);
  if (error !== undefined)
    return (
      <p className="shell-error" role="alert">
        The link could not be opened. {error}
      </p>
    );
  return <Playground host={embedHost(options)} controller={controller} text={<Title />} />;
}

function EmbeddedQuestion({ stage }: { stage: Stage }): ReactNode {
  const [controller] = useState(() => new PlaygroundController({ hasGivenStart: true }));
  return <Lazy load={loadQuestion} props={{ host: embedHost(stage), controller, stage, text: <Title /> }} />;
}

/** A Playground or question with only the views and controls that the URL's query names. */
export function EmbedPage({ hash, visit }: Route): ReactNode {
  const options = sectionOf(hash) === embeddedSection ? parseEmbedQuery(location.search) : {};
  useEffect(passClickerKeys, []);
  const page = questionPageOf(hash);
  return (
    <div className="share-embed">
      <div key={visit}>
        {page === 'playground' && <EmbeddedQuestion stage={{ ...options, question: hash }} />}
        {page && page !== 'playground' && <Lazy load={loadReport} props={{ link: hash }} />}
        {page === undefined && <EmbeddedPlayground link={hash} {...options} />}
      </div>
      <a href={`?#${hash}`} target="_blank" rel="noreferrer">
        Open in Murmuration
      </a>
    </div>
  );
}
