//! Copies a site into the folder of `build --out`. A manifest in the folder lists the files that the
//! last build wrote. No other file is deleted or overwritten.

use std::fs;
use std::path::{Component, Path};

use anyhow::{Result, ensure};

/// The name of the manifest. It has one relative path in each line.
const MANIFEST: &str = ".bivouac-files";

/// Replaces the files of the previous build in `out` with the files of `site`. If that would
/// overwrite a file that no build wrote, this returns an error and changes nothing.
pub(crate) fn update(out: &Path, site: &Path) -> Result<()> {
    let old = read_manifest(out)?;
    let new = files_below(site)?;
    for file in &new {
        ensure!(
            old.contains(file) || !out.join(file).exists(),
            "it has a {file} that {MANIFEST} does not list as built. Move it, or use another folder"
        );
    }
    for path in old.iter().map(|file| out.join(file)).filter(|path| path.is_file()) {
        fs::remove_file(path)?;
    }
    // Write the manifest first, so that the next build can clean up after an interrupted one.
    fs::create_dir_all(out)?;
    fs::write(out.join(MANIFEST), new.join("\n"))?;
    for file in &new {
        let path = out.join(file);
        fs::create_dir_all(path.parent().unwrap_or(out))?;
        fs::copy(site.join(file), path)?;
    }
    Ok(())
}

fn read_manifest(out: &Path) -> Result<Vec<String>> {
    let path = out.join(MANIFEST);
    if !path.exists() {
        return Ok(Vec::new());
    }
    let text = fs::read_to_string(path)?;
    for file in text.lines() {
        let is_inside = Path::new(file).components().all(|it| matches!(it, Component::Normal(_)));
        ensure!(is_inside, "{MANIFEST} lists {file}, which is outside the folder");
    }
    Ok(text.lines().map(String::from).collect())
}

/// The relative paths of all files below a folder, sorted, with `/` as the separator.
fn files_below(folder: &Path) -> Result<Vec<String>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name().display().to_string();
        if entry.file_type()?.is_dir() {
            files.extend(files_below(&entry.path())?.iter().map(|file| format!("{name}/{file}")));
        } else {
            files.push(name);
        }
    }
    files.sort();
    Ok(files)
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::PathBuf;

    use super::{MANIFEST, files_below, update};

    /// Creates a test folder with the given `files`, each of which contains the folder's name.
    fn folder(name: &str, files: &[&str]) -> PathBuf {
        let folder = crate::shell::target_dir().unwrap().join("tmp/out-folder").join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(folder.join("assets")).unwrap();
        for file in files {
            fs::write(folder.join(file), name).unwrap();
        }
        folder
    }

    #[test]
    fn a_build_deletes_only_what_the_last_build_wrote() {
        let out = folder("course", &["assets/logo.png"]);
        update(&out, &folder("first", &["assets/old.js", "version.txt"])).unwrap();
        update(&out, &folder("second", &["assets/new.js", "version.txt"])).unwrap();
        let expected = [MANIFEST, "assets/logo.png", "assets/new.js", "version.txt"];
        assert_eq!(files_below(&out).unwrap(), expected);
        assert_eq!(fs::read_to_string(out.join("version.txt")).unwrap(), "second");
    }

    #[test]
    fn a_folder_with_a_version_of_its_own_stays_as_it_is() {
        let out = folder("thesis", &["thesis.tex", "version.txt"]);
        let error = update(&out, &folder("site", &["index.html", "version.txt"])).unwrap_err();
        assert!(error.to_string().contains("version.txt"), "{error}");
        assert_eq!(files_below(&out).unwrap(), ["thesis.tex", "version.txt"]);
        assert_eq!(fs::read_to_string(out.join("version.txt")).unwrap(), "thesis");
    }

    #[test]
    fn a_manifest_cannot_delete_a_file_outside_its_folder() {
        let parent = folder("parent", &["notes.txt"]);
        let out = parent.join("assets");
        fs::write(out.join(MANIFEST), "../notes.txt").unwrap();
        assert!(update(&out, &folder("empty", &[])).is_err());
        assert!(parent.join("notes.txt").exists());
    }
}
