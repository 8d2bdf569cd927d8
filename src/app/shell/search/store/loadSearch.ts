/**
 * Builds the function behind the Search dialog. It combines a fixed index of the catalog and the manual with the
 * commands and agents of the page on screen.
 */
import { createSearch } from '../../../../teaching/gallery/ranking.ts';
import { degree } from '../../../../engine/contract/graph.ts';
import { listCommands, type PageCommand } from '../../../common/commands.ts';
import { fetchManualPage, manualPages } from '../../../help/store/manual.ts';
import { describeCatalog } from '../../../session/client.ts';
import { listAgentNames, searchAgents } from '../../../session/findAgents.ts';
import { searchableRunStore } from '../../../session/searchableRun.ts';
import { formatCount } from '../../../common/format.ts';
import { builtInItems, catalogItems, manualItems, type SearchItem } from './items.ts';

export interface LoadedSearch {
  /** An empty query finds the demos of the family `demosOf`. */
  search(query: string, demosOf?: string): SearchItem[];
  /** False if the catalog or a manual page could not be loaded. */
  isComplete: boolean;
}

let cached: LoadedSearch | undefined;

const MAX_AGENT_RESULTS = 5;

/** Shorter words would match the start of too many commands. */
const MIN_QUERY_LENGTH = 3;
/** A command that the query names only in part comes after this many other results. */
const LEADING_RESULTS = 3;

const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

/** Whether each word of the query starts a word of the command's label or keywords. */
function matchesWords({ label, keywords = '' }: PageCommand, words: readonly string[]): boolean {
  const known = wordsOf(`${label} ${keywords}`);
  return words.every((word) => known.some((candidate) => candidate.startsWith(word)));
}

const toSearchItem = ({ label, help = '', keywords = '', run }: PageCommand): SearchItem => ({
  kind: 'Command',
  title: label,
  description: help,
  keywords,
  target: run,
});

/** Adds the matching commands of the page on screen to a query's other results. */
function withCommands(query: string, others: readonly SearchItem[]): SearchItem[] {
  const words = wordsOf(query);
  if (words.join('').length < MIN_QUERY_LENGTH) return [...others];
  const items = listCommands()
    .filter((command) => matchesWords(command, words))
    .map(toSearchItem);
  const isExactMatch = ({ title }: SearchItem): boolean => wordsOf(title).join() === words.join();
  return [
    ...items.filter(isExactMatch),
    ...others.slice(0, LEADING_RESULTS),
    ...items.filter((item) => !isExactMatch(item)),
    ...others.slice(LEADING_RESULTS),
  ];
}

/** The agents of the run on screen whose names match a query. */
function agentItems(query: string): SearchItem[] {
  const { run } = searchableRunStore.getState();
  if (!run) return [];
  const names = listAgentNames(run.data);
  return searchAgents(names, query, MAX_AGENT_RESULTS).map((agent) => {
    const links = degree(run.data.graph, agent);
    return {
      kind: 'Agent',
      title: names[agent],
      description: `Select this agent. It has ${formatCount(links, 'link')}.`,
      keywords: '',
      target: () => run.selectAgent(agent),
    };
  });
}

/** Builds the index from whatever can be loaded, and tries again next time if something was missing. */
export async function loadSearch(): Promise<LoadedSearch> {
  if (cached?.isComplete) return cached;
  // The module reference only repeats the catalog.
  const pages = manualPages.filter(({ id }) => id !== 'modules');
  const catalog = describeCatalog();
  const results = await Promise.allSettled([
    catalog.then(catalogItems),
    ...pages.map(async (page) => manualItems(page, await fetchManualPage(page.id))),
  ]);
  const loaded = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
  const searchIndex = createSearch([...builtInItems(await catalog.catch(() => [])), ...loaded]);
  cached = {
    search(query, demosOf) {
      const isDemo = ({ demoOf }: SearchItem): boolean => demosOf !== undefined && demoOf === demosOf;
      if (demosOf && query.trim() === '') return loaded.filter(isDemo);
      const found = withCommands(query, [...agentItems(query), ...searchIndex(query)]);
      // Only a demo offers to take the user's network and faults along, so it goes before an example of that name.
      return [...found.filter(isDemo), ...found.filter((item) => !isDemo(item))];
    },
    isComplete: results.every(({ status }) => status === 'fulfilled'),
  };
  return cached;
}
