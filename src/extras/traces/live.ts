/** The receiver's stream of server-sent events, relative to the page. */
export const LIVE_PATH = 'v1/live';

/** One event of that stream. */
export interface LiveEvent {
  /** Identifies the receiver process, so that a page notices a restart. */
  receiver: string;
  /** Requests are numbered from 0. */
  serial: number;
  /** The receiver has discarded the requests before this one. */
  oldest: number;
  /** An OTLP/JSON export request. */
  request: unknown;
}
