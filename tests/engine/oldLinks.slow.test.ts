import { openWorld } from '../../src/engine/open.ts';
import { inflateRawSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { loadJson } from '../../src/document/links/load.ts';
import type { Command } from '../../src/engine/contract/command.ts';
import savedEntries from './oldLinks.json' with { type: 'json' };

/** A scenario file, or a link with a scenario and commands, that an earlier release saved. */
interface SavedEntry {
  name: string;
  scenario?: unknown;
  link?: string;
  /** The digest of the first events, from when the entry was saved or its model last changed. */
  digest?: string;
  /** A parameter that the model no longer has. */
  retired?: string;
}

const EVENTS = 3000;

/** A link is `v1.` followed by deflated JSON in base64url. */
const decodeLink = (link: string): { scenario: unknown; commands?: Command[] } =>
  JSON.parse(inflateRawSync(Buffer.from(link.slice('v1.'.length), 'base64url')).toString());

const readEntry = ({ scenario, link }: SavedEntry) => (link === undefined ? { scenario } : decodeLink(link));
const unchanged = (savedEntries as SavedEntry[]).filter(({ retired }) => retired === undefined);
const migrated = (savedEntries as SavedEntry[]).filter(({ retired }) => retired !== undefined);

it.each(unchanged)('replays the same events as when it was saved: $name', ({ digest, ...link }) => {
  const saved = loadJson(readEntry(link)).document;
  const world = openWorld(saved.scenario, saved.commands, { digest: true });
  // The limit of `advance` counts other work besides events, so it can stop early but never overshoots.
  while (world.events < EVENTS && world.nextTime() < Infinity && world.verdict === null)
    world.advance(Infinity, EVENTS - world.events);
  expect(world.digest.toString()).toBe(digest);
});

it.each(migrated)('opens with a notice about a retired parameter: $name', ({ retired, ...link }) => {
  const saved = readEntry(link);
  const { document, notices } = loadJson(saved);
  expect(notices.join()).toContain(retired);
  expect(openWorld(document.scenario, document.commands).n).toBe(document.scenario.agents);
});
