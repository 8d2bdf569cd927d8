import { ArrowRight, Pause, Play } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { splitFragment } from '../../content/documents/fragment.ts';
import { lessonLink } from '../../content/lessons/links.ts';
import {
  DEFAULT_AGENTS,
  MAX_AGENTS,
  overviewSystems,
  type Trend,
  trends,
} from '../../content/overview/systems.ts';
import { Slider } from '../common/controls/Slider.tsx';
import { useShortcuts } from '../common/controls/useShortcuts.ts';
import { HeaderAction } from '../common/HeaderActions.tsx';
import { announce } from '../common/store/announce.ts';
import { openHelp } from '../common/store/dialogs.ts';
import { prefersReducedMotion } from '../common/store/motion.ts';
import { startPresenting } from '../common/store/presentation.ts';
import { type Route, replaceHash } from '../common/store/route.ts';
import { usePageTitle } from '../common/usePageTitle.ts';
import { describeFigure, SystemCard } from './SystemCard.tsx';
import '../views/transport/transport.css';
import './overview.css';

/** Browsers limit how often the address may change. */
const ADDRESS_DELAY_MS = 150;

const trendShapes: Record<Trend, string> = {
  improves: 'M1 15L21 1',
  levels: 'M1 15C4 6 7 4 12 4H21',
  worsens: 'M1 14C3 4 6 0 10 3S17 11 21 14',
};

interface Settings {
  agents: number;
  showsRemedies: boolean;
  /** The id of a system to point out, until a control is used. */
  target?: string;
}

/** Reads "#overview?agents=24&remedies=on&system=talk". A size that is out of range is moved to the nearest end. */
function readSettings(hash: string): Settings {
  const { query } = splitFragment(hash);
  const agents = Number.parseInt(query?.get('agents') ?? '', 10);
  return {
    agents: Number.isNaN(agents) ? DEFAULT_AGENTS : Math.max(1, Math.min(MAX_AGENTS, agents)),
    showsRemedies: query?.get('remedies') === 'on',
    target: query?.get('system') ?? undefined,
  };
}

function writeSettings({ agents, showsRemedies, target }: Settings): string {
  const query = new URLSearchParams({
    ...(agents !== DEFAULT_AGENTS && { agents: String(agents) }),
    ...(showsRemedies && { remedies: 'on' }),
    ...(target && { system: target }),
  }).toString();
  return query ? `overview?${query}` : 'overview';
}

function Footer(): ReactNode {
  return (
    <footer className="overview-footer">
      <ul className="overview-legend muted" aria-label="Colours">
        <li className="productive">Productive</li>
        <li className="waiting">Waiting or searching</li>
        <li className="wrong">Wrong</li>
        <li className="message">Message</li>
      </ul>
      <p className="muted">Simulated. Select a system to open it in the Playground.</p>
      <div className="overview-links">
        <button
          type="button"
          onClick={() => openHelp({ page: 'introduction', anchor: 'how-far-to-trust-it' })}
        >
          How far can you trust this?
        </button>
        <a href={`#${lessonLink('scaling')}`}>
          Take the lesson <ArrowRight />
        </a>
      </div>
    </footer>
  );
}

function Overview({ initial }: { initial: Settings }): ReactNode {
  const [settings, setSettings] = useState(initial);
  const { agents, showsRemedies, target } = settings;
  const [isPlaying, setPlaying] = useState(() => !prefersReducedMotion());
  const toggle = (): void => setPlaying(!isPlaying);
  const change = (next: Settings): void => {
    setSettings(next);
    announce(
      overviewSystems.map((system) => describeFigure(system, next.agents, next.showsRemedies)).join(' '),
    );
  };
  usePageTitle('Overview');
  useShortcuts({ ' ': toggle });
  useEffect(() => {
    const timer = setTimeout(() => replaceHash(writeSettings(settings)), ADDRESS_DELAY_MS);
    return () => clearTimeout(timer);
  }, [settings]);
  return (
    <div className="overview">
      <HeaderAction label="Present" onSelect={startPresenting} />
      <h1>More agents help while each one adds more than it costs to coordinate.</h1>
      <div className="overview-controls">
        <button
          type="button"
          className="transport-play"
          aria-label={isPlaying ? 'Pause' : 'Play'}
          title="Play or pause (Space)"
          onClick={toggle}
        >
          {isPlaying ? <Pause /> : <Play />}
        </button>
        <Slider
          label="Agents in all six systems"
          value={agents}
          min={1}
          max={MAX_AGENTS}
          integer
          onChange={(size) => change({ agents: size, showsRemedies })}
        />
        <label className="overview-switch">
          Show what helps
          <input
            type="checkbox"
            role="switch"
            checked={showsRemedies}
            aria-checked={showsRemedies}
            onChange={(event) => change({ agents, showsRemedies: event.target.checked })}
          />
        </label>
      </div>
      {trends.map(({ id, heading }) => (
        <section key={id} className="overview-trend">
          <h2>
            <svg viewBox="0 0 22 16" aria-hidden="true">
              <path className="overview-line" d={trendShapes[id]} />
            </svg>
            {heading}
          </h2>
          {overviewSystems
            .filter(({ trend }) => trend === id)
            .map((system) => (
              <SystemCard
                key={system.id}
                system={system}
                agents={agents}
                isPlaying={isPlaying}
                showsRemedy={showsRemedies}
                isTarget={system.id === target}
              />
            ))}
        </section>
      ))}
      <Footer />
    </div>
  );
}

/** When more agents help, level off and hurt, as six live systems under one slider, and what helps. */
export function OverviewPage({ hash, visit }: Route): ReactNode {
  return <Overview key={visit} initial={readSettings(hash)} />;
}
