/** The Build section: the ways to make a system of one's own. */
import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { exampleLink } from '../../../document/links/exampleLink.ts';
import { DESIGN_LINK } from '../../../document/links/fragment.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { showError } from '../../common/store/errors.ts';
import { placesStore } from '../../common/store/route.ts';
import { usePageTitle } from '../../common/usePageTitle.ts';
import { extras } from '../../extras.ts';
import { openBlank, StartItems } from '../../gallery/StartItems.tsx';
import { Thumbnail } from '../../gallery/Thumbnail.tsx';
import { PasteChart } from './PasteChart.tsx';
import '../../gallery/gallery.css';
import './build.css';

const WORKFLOW_EXAMPLE = 'strong-model';

const loadLatest = async () => (await import('./LatestWork.tsx')).LatestWork;

interface StartProps {
  title: string;
  hash: string;
  /** The id of its thumbnail. */
  picture: string;
  children: ReactNode;
}

function Start({ title, hash, picture, children }: StartProps): ReactNode {
  return (
    <li className="gallery-card">
      <Thumbnail example={picture} isEager />
      <div>
        <a href={`#${hash}`}>{title}</a>
        <p className="muted">{children}</p>
      </div>
    </li>
  );
}

export function BuildPage(): ReactNode {
  usePageTitle('Build');
  const { build } = useStore(placesStore);
  const [isPasting, setPasting] = useState(false);
  return (
    <div className="build">
      <StartItems />
      <h1>What do you want to build?</h1>
      <ul className="gallery-cards">
        <Start title="Design a team" hash={DESIGN_LINK} picture="design-a-team">
          Choose its architecture, how it talks and learns, and its models. Then add crashes or liars.
        </Start>
        <Start
          title="What will my LLM workflow solve and cost?"
          hash={exampleLink(WORKFLOW_EXAMPLE)}
          picture={WORKFLOW_EXAMPLE}
        >
          Give each step a model, and see where the strong one pays.
          <button type="button" className="link" onClick={() => setPasting(true)}>
            Paste a Mermaid chart
          </button>
        </Start>
        <Start title="How many agents should I run?" hash={build} picture={extras.workbench.link}>
          Describe the steps and limits of your system, and see where agents would wait and what to fix first.
        </Start>
      </ul>
      <p>
        <button type="button" className="link" onClick={() => void openBlank().catch(showError)}>
          Start from a running gossip
        </button>
      </p>
      <Lazy load={loadLatest} props={{}} placeholder={null} />
      {isPasting && <PasteChart onClose={() => setPasting(false)} />}
    </div>
  );
}
