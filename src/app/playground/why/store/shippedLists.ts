import type { Ranking } from '../../../../findings/compare/ranking.ts';
import type { RankingSetup } from '../../../../findings/compare/setup.ts';

const files = import.meta.glob<Partial<Record<string, Ranking>>>('./*.json', {
  base: '../../../../content/examples/lists',
  import: 'default',
});

/** The list that ships with a featured example for these settings, if there is one and it arrives. */
export async function loadShipped({ key, scaling }: RankingSetup): Promise<Ranking | undefined> {
  const lists = await files[`./${scaling.document.example}.json`]?.().catch(() => undefined);
  return lists?.[key];
}
