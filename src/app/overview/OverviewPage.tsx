import { ArrowRight } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { DESIGN_LINK, splitFragment } from '../../document/links/fragment.ts';
import { lessonLink, TOUR_ID } from '../../teaching/lessons/links.ts';
import { DEFAULT_AGENTS, MAX_AGENTS } from '../../content/overview/systems.ts';
import { HeaderAction } from '../common/HeaderActions.tsx';
import { openHelp } from '../common/store/dialogs.ts';
import { prefersReducedMotion } from '../common/store/motion.ts';
import { startPresenting } from '../common/store/presentation.ts';
import { type Route, replaceHash } from '../common/store/route.ts';
import { usePageTitle } from '../common/usePageTitle.ts';
import { extras } from '../extras.ts';
import { OverviewControls, type OverviewSettings, Systems } from './Systems.tsx';

/** Browsers limit how often the address may change. */
const ADDRESS_DELAY_MS = 150;

/** Reads "#overview?agents=24&remedies=on&system=talk". A size that is out of range is moved to the nearest end. */
function readSettings(hash: string): OverviewSettings {
  const { query } = splitFragment(hash);
  const agents = Number.parseInt(query?.get('agents') ?? '', 10);
  return {
    agents: Number.isNaN(agents) ? DEFAULT_AGENTS : Math.max(1, Math.min(MAX_AGENTS, agents)),
    showsRemedies: query?.get('remedies') === 'on',
    isPaused: prefersReducedMotion(),
    target: query?.get('system') ?? undefined,
  };
}

function writeSettings({ agents, showsRemedies, target }: OverviewSettings): string {
  const query = new URLSearchParams({
    ...(agents !== DEFAULT_AGENTS && { agents: String(agents) }),
    ...(showsRemedies && { remedies: 'on' }),
    ...(target && { system: target }),
  }).toString();
  return query ? `overview?${query}` : 'overview';
}

function Overview({ initial }: { initial: OverviewSettings }): ReactNode {
  const [settings, setSettings] = useState(initial);
  usePageTitle('Overview');
  useEffect(() => {
    const timer = setTimeout(() => replaceHash(writeSettings(settings)), ADDRESS_DELAY_MS);
    return () => clearTimeout(timer);
  }, [settings]);
  return (
    <div className="overview">
      <HeaderAction label="Present" onSelect={startPresenting} />
      <h1>More agents help while each one adds more than it costs to coordinate.</h1>
      <OverviewControls settings={settings} onChange={setSettings} />
      <Systems settings={settings}>
        <div className="overview-links">
          <button
            type="button"
            onClick={() => openHelp({ page: 'introduction', anchor: 'how-far-to-trust-it' })}
          >
            How far can you trust this?
          </button>
          <a href={`#${DESIGN_LINK}`}>Design a team</a>
          <a href={`#${extras.workbench.link}`}>Ask about your own system</a>
          <a href={`#${lessonLink(TOUR_ID)}`}>Take the tour</a>
          <a href="#lessons">
            Take the course <ArrowRight />
          </a>
        </div>
      </Systems>
    </div>
  );
}

/** When more agents help, level off and hurt, as six live systems under one slider, and what helps. */
export function OverviewPage({ hash, visit }: Route): ReactNode {
  return <Overview key={visit} initial={readSettings(hash)} />;
}
