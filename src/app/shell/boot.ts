/**
 * The built HTML runs this small script first, so that the engine and the Playground load at the same time as React.
 * If either fails, the section reports it.
 */
import { sectionOf } from '../common/store/route.ts';
import { connect } from '../session/connections.ts';

const section = sectionOf(location.hash);
if (section === 'playground' || section === 'overview') connect('session');
if (section === 'playground') import('../playground/PlaygroundPage.tsx').catch(() => undefined);
