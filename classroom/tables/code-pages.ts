/** A code page of the time before UTF-8, and the letters beyond A to Z of each language that is written with it. */
export interface CodePage {
  /** As people and spreadsheets call it. */
  readonly name: string;
  /** The WHATWG label for TextDecoder, or the characters of the bytes 128 to 255. */
  readonly decoder: { readonly label: string } | { readonly upperHalf: string };
  readonly languages: readonly string[];
  /** Where a character takes two bytes: the pairs of bytes of everyday characters. */
  readonly everyday?: RegExp;
}

const western = [
  'äöüß', // German
  'àâæçéèêëîïôœùûüÿ', // French
  'áéíñóúüªº', // Spanish
  'àáâãçéêíóôõúü', // Portuguese
  'àèéìíîòóùú', // Italian
  'áéëïíóöúü', // Dutch
  'àçèéíïòóúü', // Catalan
  'åäöéü', // Swedish, Finnish
  'æøåéöü', // Danish, Norwegian
  'áðéíóúýþæö', // Icelandic
];

const centralEuropean = [
  'ąćęłńóśźż', // Polish
  'áčďéěíňóřšťúůýž', // Czech
  'áäčďéíĺľňóôŕšťúýž', // Slovak
  'áéíóöőúüű', // Hungarian
  'ćčđšž', // Croatian, Slovenian, Bosnian
  'ăâîşţ', // Romanian
  'äöüß', // German
  'çëé', // Albanian, and the most frequent guest
];

const cyrillic = [
  'абвгдежзийклмнопрстуфхцчшщъыьэюяё',
  'абвгґдеєжзиіїйклмнопрстуфхцчшщьюяў',
  'абвгдђежзијклљмнњопрстћуфхцчџшѓѕќ',
];

const turkish = ['âçğıîöşüûi̇', 'äöüß'];

/** Windows' code pages, then those of "CSV (Macintosh)" and "CSV (MS-DOS)" in Excel, then East Asia's. */
export const codePages: readonly CodePage[] = [
  { name: 'Windows-1252', decoder: { label: 'windows-1252' }, languages: western },
  { name: 'Windows-1250', decoder: { label: 'windows-1250' }, languages: centralEuropean },
  {
    name: 'Windows-1251',
    decoder: { label: 'windows-1251' },
    languages: cyrillic,
  },
  {
    name: 'Windows-1253',
    decoder: { label: 'windows-1253' },
    languages: ['αβγδεζηθικλμνξοπρστυφχψωςάέήίόύώϊϋΐΰ'],
  },
  { name: 'Windows-1254', decoder: { label: 'windows-1254' }, languages: turkish },
  {
    name: 'Windows-1255',
    decoder: { label: 'windows-1255' },
    languages: ['אבגדהוזחטיךכלםמןנסעףפץצקרשת'],
  },
  {
    name: 'Windows-1256',
    decoder: { label: 'windows-1256' },
    languages: ['ءآأؤإئابةتثجحخدذرزسشصضطظعغفقكلمنهوىيپچژگکی'],
  },
  {
    name: 'Windows-1257',
    decoder: { label: 'windows-1257' },
    languages: ['ąčęėįšųūž', 'āčēģīķļņšūž', 'äöõüšž'],
  },
  { name: 'Macintosh', decoder: { label: 'macintosh' }, languages: western },
  {
    name: 'MS-DOS (850)',
    decoder: {
      upperHalf:
        'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0',
    },
    languages: western,
  },
  {
    name: 'MS-DOS (852)',
    decoder: {
      upperHalf:
        'ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u00ad˝˛ˇ˘§÷¸°¨˙űŘř■\u00a0',
    },
    languages: centralEuropean,
  },
  {
    name: 'MS-DOS (857)',
    decoder: {
      upperHalf:
        'ÇüéâäàåçêëèïîıÄÅÉæÆôöòûùİÖÜø£ØŞşáíóúñÑĞğ¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ºªÊËÈ\ufffdÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµ\ufffd×ÚÛÙìÿ¯´\u00ad±\ufffd¾¶§÷¸°¨·¹³²■\u00a0',
    },
    languages: turkish,
  },
  { name: 'MS-DOS (866)', decoder: { label: 'ibm866' }, languages: cyrillic },
  {
    name: 'Shift JIS',
    decoder: { label: 'shift_jis' },
    languages: [],
    everyday: /^(?:[\x81-\x83\x88-\x97][\x40-\xfc])+$/,
  },
  {
    name: 'GBK',
    decoder: { label: 'gb18030' },
    languages: [],
    everyday: /^(?:[\xa1\xa3\xb0-\xd7][\xa1-\xfe])+$/,
  },
  {
    name: 'Big5',
    decoder: { label: 'big5' },
    languages: [],
    everyday: /^(?:[\xa1-\xc6][\x40-\x7e\xa1-\xfe])+$/,
  },
  {
    name: 'EUC-KR',
    decoder: { label: 'euc-kr' },
    languages: [],
    everyday: /^(?:[\xa1\xb0-\xc8][\xa1-\xfe])+$/,
  },
];
