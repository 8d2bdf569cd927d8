/** What a document asks of its curve and its map. Only this file reads `mapBy`. */
import type { ScalingSettings, ViewSettings } from '../content/schema/document.ts';

/** The parameter and range of the rows of a map that was saved with them. Such a map keeps its own points. */
export const savedRowsOf = (settings?: ScalingSettings): ScalingSettings['mapBy'] => settings?.mapBy;

/** Whether the map takes the curve's place. */
export const asksForMap = ({ when, scaling }: ViewSettings): boolean => when ?? Boolean(savedRowsOf(scaling));

/** Whether a parameter was chosen for the x-axis or for the rows. */
export const choosesAxis = (settings: ScalingSettings): boolean =>
  Boolean(settings.against ?? savedRowsOf(settings));

/** Whether it sweeps no parameter but the number of agents. */
export const sweepsOnlyAgents = (settings: ScalingSettings = {}): boolean =>
  (settings.against ?? 'agents') === 'agents' && !savedRowsOf(settings);
