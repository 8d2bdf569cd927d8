/** An embed keeps the ordinary fragment and puts its options in the query: `?embed&views=network&controls=agents#…`. */
import type { Stage } from '../../../teaching/lessons/lesson.ts';

export type EmbedOptions = Pick<Stage, 'views' | 'controls' | 'actions'>;

export const isEmbedded = (): boolean => new URLSearchParams(location.search).has('embed');

export const isRestricted = ({ views, controls, actions }: EmbedOptions): boolean =>
  views !== undefined || controls !== undefined || actions === false;

export function formatEmbedQuery({ views, controls, actions }: EmbedOptions): string {
  const list = (key: string, names?: readonly string[]): string =>
    names ? `&${key}=${names.map(encodeURIComponent).join()}` : '';
  const actionsKey = actions === false ? '&actions=off' : '';
  return `?embed${list('views', views)}${list('controls', controls)}${actionsKey}`;
}

export function parseEmbedQuery(search: string): EmbedOptions {
  const query = new URLSearchParams(search);
  const list = (key: string): string[] | undefined => query.get(key)?.split(',').filter(Boolean);
  return { views: list('views'), controls: list('controls'), actions: query.get('actions') !== 'off' };
}
