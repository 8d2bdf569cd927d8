/** The icons of the team designs that a document's menu can offer, 24 units square. */
const SQUARE = 'M4 4h0M20 4h0M4 20h0M20 20h0';
const STAR = { agents: 'M12 3h0M3 20h0M21 20h0', links: 'M12 3v11l-9 6m9-6l9 6', hub: 'M12 14h0' };
/** SVG paths by the id of a design. A line without length is drawn as a dot. */
export const designIcons: Partial<Record<string, Partial<typeof STAR>>> = {
  independent: { agents: SQUARE },
  centralized: STAR,
  decentralized: { agents: SQUARE, links: 'M4 4h16v16H4zl16 16m0-16L4 20' },
  hybrid: { ...STAR, links: `${STAR.links}H3l9-17l9 17` },
};
