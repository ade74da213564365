// Weeks with teams, and the grades that the students deserve. The grades follow from who really wrote
// what, not from our rules. The rules may hold a grade until the teacher has told the truth, but must
// never give a wrong one. `playStory` explains the steps.

const five = 'roster Red: ada ben cy, Blue: dee eve';
const six = 'roster Red: ada ben, Blue: cy dee, Green: eve, fay';
/** The teams that follow `five` in the next week. */
const nextWeek = 'roster Red: ada cy eve, Blue: ben dee';
const adaLeaves = 'roster ada, Red: ben cy, Blue: dee eve';
const adaMoves = 'roster Red: ben cy, Blue: ada dee eve';
const allRed = 'roster Red: ada ben cy dee eve';
const swapped = 'roster Red: ada dee, Blue: ben cy, Green: eve, fay';
const fayJoinsGreen = 'roster Red: ada ben, Blue: cy dee, Green: eve fay';
const signedUploads = 'upload ada 10 signed ada, ben, cy; upload dee 4 signed dee, eve';
const signedTeamUploads = 'upload Red 10 signed ada, ben, cy; upload Blue 4 signed dee, eve';

/** Ada and Cy hand in for their teams, which get 7 and 4 points. Eve and Fay have no work. */
export const markedWeek = `${six}; upload ada 1; upload cy 2; grade; override Red 7; override Blue 4`;

export const stories: Readonly<Record<string, string>> = {
  // Ordinary weeks
  "each team hands in under the team's name": `
    roster Red: ada ben, Blue: cy dee; push Red 10; push Blue 7; grade; expect 10 10 7 7`,
  'both members of a team upload': `
    roster Red: ada ben, Blue: cy dee, Green: eve fay
    upload ada 4; upload ben 10; upload cy 7; upload eve 5; grade; expect 10 10 7 7 5 5`,
  'the uploaders sign with only their own names': `
    ${five}; upload ada 10 signed ada; upload dee 4 signed dee; grade; expect 10 10 10 4 4`,
  "a team's upload lists its members": `${five}; ${signedTeamUploads}; grade; expect 10 10 10 4 4`,
  'one member is marked, and then her team': `
    roster Red: ada ben; upload Red 10; grade
    override ada 5; expect 5 10; override ada --team 6; expect 6 6`,
  "a team's points replace a member's own": `
    ${markedWeek}; override ben 3; expect 7 3 4 4 0 0; override ben none; expect 7 7 4 4 0 0
    override ben 3; override Red 8; expect 8 8 4 4 0 0`,
  "a member is exempted from the team's points": `
    ${markedWeek}; override ben none; expect 7 1 4 4 0 0; override Red 8; expect 8 8 4 4 0 0`,
  "a team's extension is shortened, and a member has her own": `
    roster Red: ada ben; upload Red 10 4 days late; grade
    extend ben 7; extend Red 5; extend Red 10; extend Red 1; expect 7 10`,
  'a marked team resubmits worse work': `
    ${markedWeek}; upload ben 6; grade; expect 7 7 4 4 0 0`,
  'a marked team resubmits better work': `
    ${markedWeek}; upload ben 10; grade; expect ? ? 4 4 0 0; override Red 7; expect 7 7 4 4 0 0`,

  // The evidence disagrees
  "the first grading has next week's teams, and the teacher trusts the signatures": `
    ${nextWeek}; ${signedUploads}; grade; expect 10 ? ? 4 ?
    grade authors=named; expect 10 10 10 4 4; grade; expect 10 10 10 4 4`,
  "the first grading has next week's teams, and the teacher repairs the roster": `
    ${nextWeek}; ${signedUploads}; grade; ${five}; confirm current; expect 10 10 10 4 4`,
  "the first grading has next week's teams, and only a repaired roster can show it": `
    ${nextWeek}; upload ada 10; upload dee 4; grade; expect 10 4 10 4 10
    ${five}; confirm current; expect 10 10 10 4 4`,
  "the teams' uploads list other members than the roster": `
    roster Red: ada ben, Blue: cy dee eve; ${signedTeamUploads}; grade; expect ? ? ? ? ?
    grade authors=named; expect 10 10 10 4 4`,
  'a signature leaves a teammate out': `
    ${five}; upload ada 10 signed ada, ben; upload dee 4; grade; expect 10 ? ? 4 4
    grade ada.zip=named; expect 10 10 0 4 4`,

  "a student uploads another team's archive, and then her own team's": `
    ${five}; upload ada 4 signed dee, eve; grade; expect ? ? ? ? ?
    grade ada.zip=named; expect 0 0 0 4 4
    upload ada 9 signed ada; grade; expect ? ? ? ? ?; grade ada.zip=Red; expect 9 9 9 4 4
    upload ada 10; grade; expect 10 10 10 4 4`,

  // The roster is corrected
  'a student joins a marked team': `
    roster Red: ada ben, cy; upload Red 10; grade; override Red 5
    roster Red: ada ben cy; confirm current; expect 5 5 5`,
  'a student joins a team that has an extension': `
    roster Red: ada ben, cy; upload ada 10 2 days late; grade; extend Red 3
    roster Red: ada ben cy; confirm current; expect 10 10 10`,
  'a student joins a marked team that has no upload': `
    ${markedWeek}; override Green 5; ${fayJoinsGreen}; confirm current; expect 7 7 4 4 5 5`,
  'a student joins a marked team, and resubmits for it': `
    ${markedWeek}; roster Red: ada ben fay, Blue: cy dee, Green: eve; confirm current
    upload fay 10; grade; expect ? ? 4 4 0 ?; override Red 7; expect 7 7 4 4 0 7`,
  'the student who was left out of a team is its uploader': `
    roster Red: ada ben, cy; upload cy 10; grade; expect 0 0 10
    roster Red: ada ben cy; confirm current; expect ? ? ?; grade cy.zip=Red; expect 10 10 10`,
  'a member leaves a marked team, and returns': `
    ${markedWeek}; roster Red: ada, Blue: cy dee, Green: eve, ben fay; confirm current
    expect 7 0 4 4 0 0; ${six}; confirm current; expect 7 7 4 4 0 0`,
  'a member moves away from a marked team': `
    ${five}; upload Red 0; upload Blue 10; grade; override Red 2
    roster Red: ada ben, Blue: cy dee eve; confirm current; expect 2 2 10 10 10`,
  'a member moves away from a team that has an extension': `
    ${five}; upload ada 10 2 days late; upload dee 10 2 days late; grade; extend Red 3
    roster Red: ada ben, Blue: cy dee eve; confirm current; expect 10 10 8 8 8`,
  'a member with points of his own moves': `
    ${markedWeek}; override ben 6; override dee 5
    roster Red: ada, Blue: ben cy dee, Green: eve, fay; confirm current; expect 7 6 4 5 0 0`,
  'a repository gets a push after a member was taken off its team': `
    ${five}; push Red 4; push Blue 7; grade; override Red 3
    roster Red: ada ben, cy, Blue: dee eve; push Red 10; confirm current; expect ? ? 0 7 7
    override Red 3; expect 3 3 0 7 7`,
  'two teams swap their names': `
    ${markedWeek}; roster Blue: ada ben, Red: cy dee, Green: eve, fay; confirm current
    expect 7 7 4 4 0 0`,
  'a team is renamed, and uploads under its new name': `
    ${markedWeek}; roster Red: ada ben, Blue: cy dee, Lime: eve, fay; upload Lime 9; grade
    expect 7 7 4 4 9 0`,
  'a team gets an extension before it uploads, and is renamed': `
    ${markedWeek}; extend Green 3; roster Red: ada ben, Blue: cy dee, Lime: eve, fay
    upload eve 10 2 days late; grade; expect 7 7 4 4 10 0`,

  // An uploader moves
  'the uploader leaves her team': `
    ${five}; upload ada 10; upload dee 7; grade; ${adaLeaves}; confirm current; expect ? ? ? 7 7
    grade ada.zip=ada,ben,cy; expect 10 10 10 7 7; grade; expect 10 10 10 7 7`,
  'the uploader leaves while her team is renamed': `
    ${five}; upload ada 10; upload dee 7; grade
    roster ada, Ruby: ben cy, Blue: dee eve; confirm current; expect ? ? ? 7 7
    grade ada.zip=saved; expect 10 10 10 7 7`,
  "a newcomer uploaded her old team's marked work": `
    ${five}; upload ada 4; upload dee 10; grade; override Red 3; upload ben 7; grade
    ${adaMoves}; confirm current; expect ? ? ? ? ?
    grade ada.zip=ben,cy; expect 10 ? ? 10 10; override Red 3; expect 10 3 3 10 10`,
  "a newcomer uploaded her old team's better work": `
    ${five}; upload ada 10; upload ben 7; upload dee 4; grade
    ${adaMoves}; confirm current; expect ? ? ? ? ?; grade ada.zip=ben,cy; expect 4 10 10 4 4`,
  'two uploaders swap teams, and the teacher takes that back': `
    ${markedWeek}; roster Red: ben cy, Blue: ada dee, Green: eve, fay; confirm current
    expect ? ? ? ? 0 0; grade authors=roster; expect 7 4 4 7 0 0
    grade roster=previous; expect 7 7 4 4 0 0`,
  'the uploader was in the wrong team when it got an extension': `
    ${five}; upload ben 10 2 days late; upload ada 10 2 days late; grade; extend Red 3
    ${adaMoves}; confirm current; grade authors=roster; expect 8 10 10 8 8`,
  'a team with an extension resubmits without its old uploader': `
    ${five}; upload ada 4; grade; extend Red 3; ${adaLeaves}; confirm current
    grade ada.zip=ada,ben,cy Red (no files)=saved; upload ben 10 2 days late; grade
    expect 4 10 10 0 0`,
  'a marked team resubmits without its old uploader': `
    ${five}; upload ada 4; grade; override Red 3; ${adaLeaves}; confirm current
    grade ada.zip=ada,ben,cy; upload ben 10; grade; expect 3 ? ? 0 0
    override Red 9; expect 3 9 9 0 0`,

  'the uploader resubmits, and moves before the next grading': `
    ${five}; upload ada 4; upload dee 7; grade; upload ada 10; ${adaMoves}; confirm current
    expect ? ? ? ? ?; grade authors=saved; expect 10 10 10 7 7`,
  'two teams swap their names before one of them pushes': `
    ${five}; push Red 4; push Blue 7; grade; roster Blue: ada ben cy, Red: dee eve; push Red 10
    confirm current; expect ? ? ? ? ?; grade authors=saved; expect 10 10 10 7 7`,

  // Teams merge and split
  'two marked teams merge': `
    ${markedWeek}; roster Red: ada ben cy dee, Green: eve, fay; confirm current; expect ? ? ? ? 0 0
    grade cy.zip=ada,ben,cy,dee; expect ? ? ? ? 0 0; override Red 4; expect 4 4 4 4 0 0`,
  'a marked and an unmarked team merge': `
    ${five}; upload ada 4; upload dee 10; grade; override Red 3; ${allRed}; confirm current
    grade authors=roster; expect ? ? ? ? ?; override Red none; expect 10 10 10 10 10`,
  'two teams with different extensions merge': `
    ${five}; upload ada 10 2 days late; grade; extend Red 3; extend Blue 1; ${allRed}
    confirm current; grade authors=roster; expect ? ? ? ? ?; extend Red 3; expect 10 10 10 10 10`,
  'a marked team with two uploads splits': `
    roster Red: ada ben; upload ada 4; upload ben 9; grade; override Red 7
    roster Red: ada, Gold: ben; confirm current; grade ben.zip=ben; expect 4 7`,

  // The roster moves on to the next week
  "a week is regraded under next week's teams": `
    ${five}; upload ada 10; upload dee 4; grade
    ${nextWeek}; confirm saved; expect 10 10 10 4 4; grade; expect 10 10 10 4 4`,
  'late work arrives after the teams have changed': `
    roster Red: ada ben, Blue: cy dee, eve; upload Red 10; upload Blue 4; grade
    roster Red: ada dee, Blue: ben cy, eve; upload eve 10; confirm saved; expect 10 10 4 4 10`,
  'a repository gets a push after the teams have changed': `
    ${five}; push Red 4; push Blue 7; grade
    ${nextWeek}; push Red 10; confirm saved; expect 10 10 10 7 7`,
  "a team's first upload arrives after it has gained a member for next week": `
    ${markedWeek}; ${fayJoinsGreen}; confirm saved; grade; upload eve 9; grade; expect 7 7 4 4 9 0`,
  "a correction affects no upload, and next week's teams follow": `
    ${markedWeek}; ${fayJoinsGreen}; confirm current
    ${swapped}; upload eve 9; confirm saved; expect 7 7 4 4 9 9`,
  "a student is new to the class, and in next week's team": `
    roster Red: ada ben; upload ada 10; grade; roster Red: ada ben cy; confirm saved; expect 10 10`,
  "the teacher takes next week's teams for a correction, and takes that back": `
    ${markedWeek}; ${swapped}; confirm current; expect 7 4 4 7 0 0
    grade roster=previous; expect 7 7 4 4 0 0; grade; expect 7 7 4 4 0 0`,

  // Someone drops the class
  'a member drops the class, and comes back': `
    ${markedWeek}; roster Red: ada, Blue: cy dee, Green: eve, fay; grade; expect 7 4 4 0 0
    ${six}; confirm current; expect 7 7 4 4 0 0`,
  'the uploader drops the class, and her team is renamed': `
    ${markedWeek}; roster Red: ben, Blue: cy dee, Green: eve, fay; grade; expect 7 4 4 0 0
    roster Ruby: ben, Blue: cy dee, Green: eve, fay; grade; expect 7 4 4 0 0`,
  'the uploader drops the class, and someone takes her place': `
    ${markedWeek}; roster Red: ben fay, Blue: cy dee, Green: eve; confirm current; expect 7 4 4 0 7`,
};
