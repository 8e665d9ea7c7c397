/** UTC offsets in hours. Several offsets mean that the abbreviation is ambiguous, such as British and Bangladesh BST. */
const offsets: Readonly<Record<string, readonly number[]>> = {
  Z: [0],
  UT: [0],
  UTC: [0],
  GMT: [0],
  WET: [0],
  WEST: [1],
  CET: [1],
  CEST: [2],
  MEZ: [1],
  MESZ: [2],
  EET: [2],
  EEST: [3],
  MSK: [3],
  BST: [1, 6],
  IST: [1, 2, 5.5],
  IDT: [3],
  WAT: [1],
  CAT: [2],
  SAST: [2],
  EAT: [3],
  PKT: [5],
  WIB: [7],
  SGT: [8],
  HKT: [8],
  JST: [9],
  KST: [9],
  AWST: [8],
  ACST: [9.5],
  ACDT: [10.5],
  AEST: [10],
  AEDT: [11],
  NZST: [12],
  NZDT: [13],
  BRT: [-3],
  AST: [-4, 3],
  ADT: [-3],
  EST: [-5],
  EDT: [-4],
  CST: [-6, -5, 8],
  CDT: [-5],
  MST: [-7],
  MDT: [-6],
  PST: [-8],
  PDT: [-7],
  AKST: [-9],
  AKDT: [-8],
  HST: [-10],
};

/** Meanings that apply only when --zone asks for them. */
const regionalOffsets: Readonly<Record<string, Readonly<Record<string, readonly number[]>>>> = {
  'Asia/Manila': { PST: [8] },
  'America/Havana': { CDT: [-4] },
};

export const knownAbbreviations: readonly string[] = Object.keys(offsets);

/** The offset in hours of each abbreviation that is unambiguous, or that `zone` disambiguates. */
export function resolveAbbreviations(zone: string | undefined): readonly (readonly [name: string, hours: number])[] {
  const local = zone === undefined ? [] : [0, 6].map((month) => readOffset(zone, month));
  return Object.entries({ ...offsets, ...regionalOffsets[zone ?? ''] }).flatMap(([name, candidates]) => {
    const hours = candidates.length === 1 ? candidates[0] : candidates.find((offset) => local.includes(offset));
    return hours === undefined ? [] : [[name, hours] as const];
  });
}

function readOffset(timeZone: string, month: number): number {
  const text = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }).format(Date.UTC(2025, month));
  const [, sign, hours = 0, minutes = 0] = /GMT(.)(\d\d):(\d\d)/.exec(text) ?? [];
  return (sign === '+' ? 1 : -1) * (Number(hours) + Number(minutes) / 60);
}
