import { parseQuantity } from '../../common/store/quantity.ts';

const MAX_SECONDS = 1e6;
export const FOREVER = 'Forever';

function parseSeconds(field: string, text: string, zeroLabel?: string): number {
  try {
    // The last argument only chooses the unit of a bare number. A large value makes that seconds, not milliseconds.
    return parseQuantity(text, { min: 0, max: MAX_SECONDS, unit: 's', zeroLabel }, MAX_SECONDS);
  } catch (error) {
    throw error instanceof RangeError ? new RangeError(`${field}: ${error.message}.`) : error;
  }
}

/** Reads "2", "2 s" or "150 ms". Throws a RangeError that says what was expected. */
export const parseTime = (text: string): number => parseSeconds('Time', text);

/** An empty text means forever, which is 0. */
export const parseDuration = (text: string): number =>
  parseSeconds('Duration', text.trim() || FOREVER, FOREVER);
