/** The words that show a phrase to be a person's name. Accents don't count. */

/** What a name can have in lower case. */
export const nameParticles = {
  ar: 'al, el, bin, bint, binti, ibn',
  de: 'von, vom, zu, zur',
  es: 'del, los, las',
  fr: 'de, du, la, le',
  it: 'di, della, dei',
  nl: 'van, der, den, ten, ter',
  pt: 'da, das, dos',
}

/** Those that also start common words are left out. */
export const cjkFamilyNames = {
  ja: `佐藤, 鈴木, 高橋, 田中, 伊藤, 渡辺, 山本, 中村, 小林, 加藤, 吉田, 山田, 佐々木, 山口, 松本, 井上, 木村, 斎藤, 清水, 山崎,
    池田, 橋本, 阿部, 石川, 山下, 中島, 石井, 小川, 前田, 岡田, 長谷川, 藤田, 後藤, 近藤, 村上, 遠藤, 青木, 坂本`,
  ko: '김, 이, 박, 최, 정, 강, 조, 윤, 장, 권, 홍',
  zh: '王, 李, 张, 張, 刘, 劉, 陈, 陳, 杨, 楊, 黄, 黃, 赵, 趙, 吴, 吳, 徐, 孙, 孫, 胡, 朱, 郭, 林, 罗, 羅, 郑, 鄭, 梁, 宋, 唐, 韩, 冯, 邓',
}

/** A given name has one or two of these. */
export const cjkGivenNameCharacters = {
  ja: `太, 郎, 一, 子, 花, 美, 健, 翔, 大, 輔, 介, 也, 樹, 陽, 愛, 優, 真, 由, 香, 恵, 裕, 直, 誠, 浩, 隆, 和, 雄, 彩,
    奈, 拓, 悠`,
  ko: '민, 준, 서, 지, 현, 영, 수, 훈, 우, 은, 진, 희, 성, 호, 연, 윤, 재, 혜, 경, 철, 미, 예, 하, 동, 승, 태',
  zh: `小, 晓, 明, 华, 華, 伟, 偉, 芳, 娜, 敏, 静, 丽, 麗, 强, 磊, 军, 洋, 勇, 杰, 娟, 涛, 超, 秀, 英, 霞, 平, 刚, 建,
    志, 文, 宇, 欣, 婷, 玲, 俊, 鹏, 辉, 雪, 梅`,
}

/** Those that are also common words, such as Will and May, are left out. */
export const givenNames = {
  ar: `ahmad, ahmed, aisha, ali, amina, amir, fatima, hassan, ibrahim, karim, layla, leila, mohamed, mohammed,
    muhammad, nadia, omar, reza, samir, yusuf`,
  de: `andreas, anja, felix, florian, hans, heike, jan, jens, jonas, julia, jürgen, karl, katharina, katrin, klaus,
    lena, ludwig, lukas, markus, matthias, max, sabine, stefan, tobias, wolfgang`,
  el: 'γιώργος, ελένη, μαρία, νίκος',
  en: `aaron, adam, alan, alex, alexander, alice, alison, amanda, amy, andrew, andy, ann, anna, anne, anthony, barbara,
    ben, benjamin, beth, bob, brian, carol, catherine, charles, charlotte, chloe, chris, christopher, claire, dan,
    dana, daniel, dave, david, deborah, diana, edward, elizabeth, ella, emily, emma, eric, ethan, fiona, gary,
    george, grace, greg, hannah, harry, helen, henry, ian, jack, jacob, james, jane, jason, jeff, jennifer, jessica,
    jim, jo, joe, john, jonathan, joseph, josh, julie, karen, kate, katherine, kelly, ken, kevin, kim, laura,
    lauren, liam, linda, lisa, lucy, luke, margaret, mark, martin, mary, matt, matthew, maya, megan, mia, michael,
    michelle, mike, nancy, natalie, nathan, nick, nicole, nina, noah, nora, oliver, olivia, owen, patrick, paul,
    peter, philip, rachel, rebecca, richard, robert, ruth, ryan, sam, samuel, sara, sarah, scott, sean, simon,
    siobhan, sophia, stephen, steve, steven, susan, ted, thomas, tim, tom, tony, victor, victoria, william, zoe`,
  es: `alejandro, ana, antonio, carlos, carmen, diego, elena, fernando, francisco, isabel, javier, jorge, josé, juan,
    lucía, luis, manuel, maría, marta, miguel, pablo, pedro, rosa, sofía, tomás`,
  fr: `amélie, antoine, camille, élodie, françois, guillaume, jacques, jean, julien, léa, louis, luc, lucas, marc,
    marie, mathieu, michel, nathalie, nicolas, olivier, philippe, pierre, sophie`,
  hi: `aditya, amit, ananya, anil, anjali, arjun, deepa, neha, pooja, priya, rahul, raj, rajesh, ravi, rohan, sanjay,
    vikram`,
  it: 'alessandro, andrea, chiara, francesca, francesco, giovanni, giulia, giuseppe, luca, marco, matteo, paolo',
  ja: 'aiko, akira, haruka, hiroshi, kenji, naomi, satoshi, takashi, taro, yuki, yuko',
  nl: 'daan, femke, hendrik, pieter, sanne, willem',
  pl: `agnieszka, andrzej, dmitri, igor, irina, ivan, jakub, katarzyna, krzysztof, marek, olga, pavel, piotr, sergei,
    tomasz`,
  pt: 'beatriz, bruno, gabriel, inês, joão, paulo, rafael, ricardo, tiago',
  ru: `александр, алексей, андрей, анна, владимир, дмитрий, екатерина, елена, иван, ирина, мария, михаил, наталья,
    ольга, сергей`,
  sv: 'anders, astrid, erik, henrik, ingrid, johan, karin, lars, nils, sven',
  tr: 'ahmet, ayşe, elif, emre, mehmet, mustafa, zeynep',
  vi: 'an, anh, linh, mai, minh, thị, văn',
  yo: 'ada, amara, chinedu, emeka, kofi, kwame, ngozi, tunde',
  zh: 'bo, fang, hao, hui, jing, jun, lei, mei, ming, wei, xin, yan, ying, yu',
}

/** Those that have none of the `familyNameEndings`. */
export const familyNames = {
  ar: 'ahmed, ali, aziz, farsi, haddad, hassan, hussain, khalil, khan, mansour, rahman',
  de: `bauer, becker, braun, fischer, hofer, klein, koch, krause, meyer, müller, richter, schäfer, schmidt, schneider,
    schulz, schwarz, vogel, wagner, weber, wolf`,
  el: 'παππάς',
  en: `adams, allen, bailey, baker, bell, bennett, brooks, brown, byrne, campbell, carter, clark, clarke, cohen,
    collins, cook, cooper, cox, davies, davis, doe, edwards, ellis, evans, fisher, foster, fox, graham, gray, green,
    hall, harris, hayes, hill, howard, hughes, james, jones, kelly, kennedy, king, lee, lewis, marshall, martin,
    miller, mitchell, moore, morgan, morris, murphy, murray, myers, palmer, parker, perry, phillips, powell, ray,
    reed, reid, roberts, rogers, ross, russell, ryan, scott, shaw, smith, stewart, sullivan, taylor, thomas, turner,
    walker, walsh, ward, white, williams, wood, wright, young`,
  es: `castillo, castro, cruz, díaz, flores, garcía, herrera, lópez, mendoza, morales, moreno, ortiz, pérez, ramos,
    reyes, rivera, romero, ruiz, torres, vargas, vega`,
  fr: `bernard, dubois, dupont, durand, fournier, garnier, girard, lambert, laurent, lefebvre, lefèvre, leroy, petit,
    roux, tremblay`,
  hi: `desai, gupta, iyer, joshi, kapoor, kumar, mehta, menon, nair, patel, raman, rao, reddy, shah, sharma, singh,
    verma`,
  it: 'bianchi, colombo, conti, esposito, ferrari, greco, ricci, romano, rossi, russo',
  ja: 'ito, kato, kobayashi, sasaki, sato, suzuki, takahashi, tanaka, watanabe, yamada, yoshida',
  ko: 'cho, choi, jung, kang, kim, park',
  nl: 'bakker, boer, dijk, jong, smit, visser, vries, waals',
  pl: 'horvat, kovács, nagy, novak, nowak',
  pt: 'almeida, alves, carvalho, costa, ferreira, lima, oliveira, pereira, santos, silva, sousa, souza',
  tr: 'çelik, demir, kaya, öztürk, şahin, yılmaz',
  vi: 'hoàng, lê, nguyễn, phạm, trần',
  yo: 'adeyemi, diallo, mensah, okafor, okonkwo, osei',
  zh: 'chan, chen, huang, li, lin, liu, wang, wong, wu, xu, yang, zhang, zhao, zhou',
}

/** Endings that few other words have. */
export const familyNameEndings = {
  de: 'berg, berger, mann, meier, stein',
  el: 'άκης, όπουλος, οπούλου',
  en: 'field, ford, ley, man, son, ton, wood, worth',
  es: 'ález, ández, ínez, írez, íguez, chez, rrez, arez',
  fr: 'ault, eau',
  it: 'elli, etti, ini, ucci',
  ja: 'kawa, moto, mura, yama',
  pl: 'enko, escu, ova, ski, ska, sky, vić, wicz',
  ru: 'ев, ева, енко, ин, ина, ов, ова, ская, ский',
  sv: 'gren, nen, qvist, sen, ström',
}
